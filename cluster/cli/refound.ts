/** `refound`: a new founding from a backup, when every data directory is lost. */
import type { Command } from 'commander';
import type { RebuildSource, Refounding } from '../api/recovery.ts';
import { hex } from '../base/ids.ts';
import { ok } from '../base/result.ts';
import { placeOf } from './backups.ts';
import { formatOf, printResult } from './outcome.ts';
import { type ReachOptions, withInstance, withReachOptions } from './reach.ts';

interface RefoundOptions extends ReachOptions {
  readonly confirm?: string;
  readonly dryRun?: true;
  readonly keepEpoch?: true;
}

const help = `
First without --confirm: it shows what would come back and what becomes of each directory. The plan
has an id; in another situation it is another plan, and the id does not hold.

Refused while a directory is left that can be read: it has more than any backup. Members get new
directories, which begin with the backup's tree; what is left of the old ones goes to the archive.
Zxids go on above everything that clients can have seen, so that they come back by themselves.

Example:
  $ muster backup list
  $ muster refound NAME
  $ muster refound NAME --confirm 3f9c0a12b7de`;

export function addRefoundCommand(program: Command): void {
  withReachOptions(program.command('refound'))
    .description('rebuild the ensemble from a backup when all data directories are lost')
    .argument('<backup>', 'its name, or a file')
    .option('--confirm <plan>', 'do it, as planned under this id')
    .option('--dry-run', 'show what would be done, also with --confirm; this is what happens without it')
    .option('--keep-epoch', "in a drill: go on in the backup's epoch, and see what clients say")
    .addHelpText('after', help)
    .action((backup: string, options: RefoundOptions) => {
      const wish: RebuildSource = { backup: placeOf(backup), epoch: options.keepEpoch ? 'kept' : 'new' };
      const plan = options.dryRun === true ? undefined : options.confirm;
      return withInstance(options, async ({ ask }) => {
        if (plan === undefined) {
          const planned = await ask('recovery.planRefounding', wish);
          if (!planned.ok) return planned;
          const human = planLines(planned.value).join('\n');
          printResult(formatOf(options), { human, json: { dryRun: true, plan: planned.value } });
          return ok(null);
        }
        const done = await ask('recovery.refound', { ...wish, plan });
        if (!done.ok) return done;
        const human = doneLines(done.value).join('\n');
        printResult(formatOf(options), { human, json: { refounded: done.value } });
        return ok(null);
      });
    });
}

function planLines({ plan, preconditions, ...outcome }: Refounding): readonly string[] {
  return [
    `Founding the ensemble anew would bring back ${treeText(outcome)}`,
    `  members    ${outcome.members.join(', ')}, each with a new directory`,
    `  epoch      zxids go on above ${epochText(outcome)}; every session ends`,
    'Before it:',
    ...preconditions.map(({ kind, what }) => `  ${kind.padEnd(12)}${what}`),
    '',
    `Nothing was changed. To do it, repeat the command with --confirm ${plan}`,
  ];
}

function doneLines(outcome: Refounding): readonly string[] {
  const { archived } = outcome;
  return [
    `The ensemble was founded anew, with ${treeText(outcome)}`,
    ...(archived.length === 0
      ? []
      : [`What was left of the directories of ${archived.join(', ')} is in the archive.`]),
    'Clients come back by themselves; their sessions and ephemeral znodes are new.',
  ];
}

function treeText({ znodes, zxid }: Pick<Refounding, 'znodes' | 'zxid'>): string {
  return `${znodes} znodes as they were at transaction ${hex(Number(zxid))}; what came after it is lost.`;
}

function epochText({ term }: Pick<Refounding, 'term'>): string {
  return hex(term * 2 ** 32);
}
