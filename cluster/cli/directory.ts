/** `directory`: file operations on a member's data directory, available only in drills. */
import { Argument, type Command } from 'commander';
import { type DirectoryAct, directoryAct } from '../api/faults.ts';
import { ok } from '../base/result.ts';
import { parseMember } from './members.ts';
import { formatOf, printResult } from './outcome.ts';
import { type InstanceOptions, withInstance, withInstanceOptions } from './reach.ts';

const help = `
  archive           move it aside, into the archive
  delete            delete it
  copyFrom          replace it by a copy of another member's (--from)
  deleteNewestLog   delete the newest file of the log
  truncateLog       cut the log where it is damaged
  deleteSnapshots   delete every snapshot

Some of this loses data. The member must be stopped.

Example:
  $ muster directory archive 3`;

export function addDirectoryCommand(program: Command): void {
  withInstanceOptions(program.command('directory'))
    .description('modify the data directory of a stopped member (drills only)')
    .addArgument(new Argument('<act>', 'operation to perform').choices(directoryAct.shape.act.options))
    .argument('<member>', 'member id', parseMember)
    .option('--from <member>', 'source member for copyFrom', parseMember)
    .addHelpText('after', help)
    .action((action: DirectoryAct['act'], member: number, options: InstanceOptions & { readonly from?: number }) =>
      withInstance(options, async ({ send }) => {
        const result = await send('directory.act', { member, act: action, from: options.from ?? null });
        if (!result.ok) return result;
        printResult(formatOf(options), { human: String(result.value.what), json: result.value });
        return ok(null);
      }),
    );
}
