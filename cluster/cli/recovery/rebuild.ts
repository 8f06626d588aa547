/** `rebuild`: bootstraps the ensemble from a backup after its quorum is lost for good. */

import type { Command } from 'commander';
import type { RebuildSource, RebuildSummary } from '#api/recovery/recovery.ts';
import { hex } from '#base/ids.ts';
import { ok } from '#base/result.ts';
import { type InstanceOptions, withInstance, withInstanceOptions } from '../shared/instance-client.ts';
import { exitCodes, formatOf, printResult } from '../shared/outcome.ts';
import { muster, shown } from '../shared/wording.ts';
import { resolveBackup } from './check-backups.ts';
import { hasLostLines, wouldLoseLines } from './lost-writes-text.ts';

interface RebuildOptions extends InstanceOptions {
  readonly confirm?: string;
  readonly dryRun?: true;
  readonly keepEpoch?: true;
  readonly discardSurvivor?: true;
}

const help = () => `
Without --confirm, only shows the plan. The plan id becomes invalid if the state changes.

Rejected while a quorum can start. Without --discard-survivor, also rejected while any data directory
is readable, because it may have newer data than the backup. Members start from the backup in new
data directories, and the old ones are archived. Zxids continue above any that clients have seen, so
clients can reconnect without a restart. The exit code is 1 if a member does not join.

Example:
  $ ${muster()} backup list
  $ ${muster()} rebuild NAME
  $ ${muster()} rebuild NAME --confirm 3f9c0a12b7de`;

export function addRebuildCommand(program: Command): void {
  withInstanceOptions(program.command('rebuild'))
    .description('rebuild the ensemble from a backup when its quorum is lost for good')
    .argument('<backup>', 'backup name or file')
    .option('--confirm <plan>', 'apply the plan with this id')
    .option('--dry-run', 'only preview, even with --confirm')
    .option('--discard-survivor', 'rebuild although a data directory is readable')
    .option('--keep-epoch', "drills only: reuse the backup's epoch to see how clients react")
    .addHelpText('after', help())
    .action((backup: string, options: RebuildOptions) => {
      const source: RebuildSource = {
        backup: resolveBackup(backup),
        epoch: options.keepEpoch ? 'kept' : 'new',
        discardSurvivor: options.discardSurvivor,
      };
      const plan = options.dryRun === true ? undefined : options.confirm;
      return withInstance(options, async ({ send }) => {
        if (plan === undefined) {
          const planned = await send('recovery.planRebuild', source);
          if (!planned.ok) return planned;
          const human = planLines(planned.value).join('\n');
          printResult(formatOf(options), { human, json: { dryRun: true, plan: planned.value } });
          return ok(null);
        }
        const rebuilt = await send('recovery.rebuild', { ...source, plan });
        if (!rebuilt.ok) return rebuilt;
        const human = doneLines(rebuilt.value).join('\n');
        printResult(formatOf(options), { human, json: { rebuilt: rebuilt.value } });
        if ((rebuilt.value.unavailable ?? []).length > 0) process.exitCode = exitCodes.refused;
        return ok(null);
      });
    });
}

function planLines({ plan, preconditions, ...outcome }: RebuildSummary): readonly string[] {
  return [
    `Rebuilding would restore ${treeText(outcome)}`,
    `  members    ${outcome.members.join(', ')}, each with a new data directory`,
    `  epoch      zxids continue above ${epochText(outcome)}; all sessions expire`,
    ...(preconditions.length === 0 ? [] : ['Preconditions:']),
    ...preconditions.map(({ kind, what }) => `  ${kind.padEnd(12)}${shown(what)}`),
    '',
    ...wouldLoseLines(outcome.lostWrites),
    '',
    `Nothing was changed. To apply the plan, repeat with --confirm ${plan}`,
  ];
}

function doneLines(outcome: RebuildSummary): readonly string[] {
  const { archived, unavailable = [] } = outcome;
  return [
    `Rebuilt the ensemble with ${treeText(outcome)}`,
    ...(archived.length === 0
      ? []
      : [`Archived the old data directories of members ${archived.join(', ')}.`]),
    ...hasLostLines(outcome.lostWrites),
    'Clients reconnect with new sessions and must recreate their ephemeral znodes.',
    ...unavailable.map(
      (id) =>
        `Warning: member ${id} did not join the ensemble. Find the cause with \`${muster()} logs ${id}\`, repair it, and start the member if it is down. Do not repeat the rebuild.`,
    ),
  ];
}

function treeText({ znodes, zxid }: Pick<RebuildSummary, 'znodes' | 'zxid'>): string {
  return `${znodes} znodes as of zxid ${hex(Number(zxid))}.`;
}

function epochText({ term }: Pick<RebuildSummary, 'term'>): string {
  return hex(term * 2 ** 32);
}
