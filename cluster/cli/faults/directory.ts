/** `directory`: file operations on a member's data directory, available only in drills. */
import { Argument, type Command } from 'commander';
import { type DirectoryAction, directoryAction } from '#api/faults/faults.ts';
import { ok } from '#base/result.ts';
import { parseMember } from '../member/members.ts';
import { type InstanceOptions, withInstance, withInstanceOptions } from '../shared/instance-client.ts';
import { formatOf, printResult } from '../shared/outcome.ts';
import { muster, shown } from '../shared/wording.ts';

const help = () => `
Operations:
  archive           move the data directory to the archive
  delete            delete the data directory
  copyFrom          replace it with a copy of another member's (--from)
  deleteNewestLog   delete the newest log segment
  truncateLog       truncate the log at the corruption
  deleteSnapshots   delete all snapshots

These operations can lose data. The member must be stopped.

Example:
  $ ${muster()} directory archive 3`;

export function addDirectoryCommand(program: Command): void {
  withInstanceOptions(program.command('directory'))
    .description('modify the data directory of a stopped member (drills only)')
    .addArgument(
      new Argument('<operation>', 'operation to perform').choices(directoryAction.shape.operation.options),
    )
    .argument('<member>', 'member id', parseMember)
    .option('--from <member>', 'source member for copyFrom', parseMember)
    .addHelpText('after', help())
    .action(
      (
        action: DirectoryAction['operation'],
        member: number,
        options: InstanceOptions & { readonly from?: number },
      ) =>
        withInstance(options, async ({ send }) => {
          const result = await send('directory.modify', {
            member,
            operation: action,
            from: options.from ?? null,
          });
          if (!result.ok) return result;
          printResult(formatOf(options), { human: shown(result.value.what), json: result.value });
          return ok(null);
        }),
    );
}
