/** `recover --survivor` on the ZooKeeper engine. */

import type { CommandOutput } from '#api/commands.ts';
import { lastTransaction } from '#api/history/log-ranges.ts';
import { fail, ok, type Result } from '#base/result.ts';
import {
  archivesOf,
  highestEpochSeen,
  locateServers,
  recordedZxids,
} from '#features/practice/backups/server-replacement.ts';
import { recoverServersJob } from '#features/practice/recovery/worker/recover-servers.ts';
import type { OfflineFolder } from '../shared/offline-folder.ts';
import {
  type CliFailure,
  exitCodes,
  type FormatOptions,
  formatOf,
  printResult,
  toCliFailure,
} from '../shared/outcome.ts';
import { muster } from '../shared/wording.ts';
import { comparisonText } from './copies-text.ts';
import { hasLostLines, noRecordLine, wouldLoseLines } from './lost-writes-text.ts';

export type ServerOutcome = CommandOutput<'recovery.runServers'>;

/** A null `plan` only previews. */
export async function recoverStoppedServers(
  folder: OfflineFolder,
  request: { readonly survivor: number; readonly plan: string | null },
): Promise<Result<ServerOutcome, CliFailure>> {
  const located = await locateServers(folder);
  if (!located.ok) return fail(toCliFailure(located.error));
  const servers = located.value;
  const seen = { epochSeen: highestEpochSeen(folder), seenZxid: lastTransaction(recordedZxids(folder)) };
  const done = await recoverServersJob({
    ...request,
    ...seen,
    servers,
    backup: null,
    dataFolder: folder.path,
  });
  if (!done.ok) return fail(toCliFailure(done.error));
  return ok({ ...done.value, archived: archivesOf(servers, folder.path), unavailable: [] });
}

export function printServerRecovery(
  outcome: ServerOutcome,
  options: FormatOptions & {
    readonly survivor: number;
    readonly dryRun: boolean;
    readonly isUp: boolean;
    readonly dataOption: string;
  },
): void {
  const { plan, archived, unavailable, lostWrites } = outcome;
  const { survivor, dryRun, isUp, dataOption } = options;
  const lines = dryRun
    ? [
        ...(isUp ? wouldLoseLines(lostWrites) : [noRecordLine]),
        '',
        'Nothing was changed. To install this result on every server:',
        `  ${muster()} recover${dataOption} --survivor ${survivor} --confirm ${plan?.id}`,
      ]
    : [
        'Installed the result on every server.',
        ...hasLostLines(lostWrites),
        ...archived.map((folder) => `Old data files: ${folder}`),
        ...unavailable.map(
          (id) =>
            `Warning: member ${id} did not join the ensemble. Find the cause with \`${muster()} logs ${id}\`.`,
        ),
        ...(isUp ? [] : ['Start the servers:', `  ${muster()} up${dataOption}`]),
      ];
  printResult(formatOf(options), {
    human: [comparisonText(outcome), '', ...lines].join('\n'),
    json: { dryRun, ...outcome },
  });
  if (!plan?.isComplete || unavailable.length > 0) process.exitCode = exitCodes.refused;
}
