/** Finds the transactions that a server has reached according to its log, its clients and an earlier collection. */
import type { ReachedZxid } from '../../repair-plan/reached-zxid.ts';
import type { Observation } from '../input/evidence.ts';
import { rules } from '../rules/rules.ts';
import type { Participant } from '../servers/ensemble.ts';
import { statusOf } from '../servers/queries.ts';
import { signOf } from '../servers/signs.ts';

/** What a collection has found on a host, before the present evidence. */
export interface CollectedZxid {
  readonly zxid: number;
  readonly atMs: number;
}

/** A server that cannot write its first transaction to a new log exits within this time. */
const failedWriteMs = 10_000;

/** A server reports a log file or a proposal before it writes it. `later` are the observations up to the next such entry. */
function hasStayedEmpty({ entry }: Observation, later: readonly Observation[]): boolean {
  const isFailedWrite = (it: Observation) =>
    signOf(it)?.sign === 'exit' &&
    it.entry.level === 'error' &&
    it.entry.run === entry.run &&
    (it.entry.at ?? 0) - (entry.at ?? 0) < failedWriteMs;
  return later.some(
    (it) => isFailedWrite(it) || rules.emptyTransactionLog.signatures.some((own) => own === it.signature),
  );
}

/** Returns the zxid that the observation at this position shows, or NaN. */
function loggedZxid(observations: readonly Observation[], position: number): number {
  const observation = observations[position];
  const { createdLog, snapshotZxid, proposedZxid, receivedZxid } = observation?.values ?? {};
  const announced = createdLog === undefined ? Number(receivedZxid) : Number.parseInt(createdLog, 16);
  if (observation === undefined || Number.isNaN(announced)) return Number(snapshotZxid ?? proposedZxid);
  const name = createdLog === undefined ? 'receivedZxid' : 'createdLog';
  const next = observations.findIndex((it, index) => index > position && it.values[name] !== undefined);
  const later = observations.slice(position + 1, next < 0 ? undefined : next);
  return hasStayedEmpty(observation, later) ? Number.NaN : announced;
}

export function reachedZxids(
  server: Participant,
  { isStopped, collected }: { readonly isStopped: boolean; readonly collected: CollectedZxid | undefined },
): readonly ReachedZxid[] {
  const { observations } = server;
  const lastOf = (sign: string) => observations.findLastIndex((it) => signOf(it)?.sign === sign);
  // A running process logs further transactions while its files are copied. Its memory is compared with them instead.
  const end = isStopped ? observations.length : lastOf('start');
  const synchronized = lastOf('synchronizing');
  const logged = observations.flatMap(({ values, entry }, position): readonly ReachedZxid[] => {
    const common = { source: entry.file, isResynchronized: position < synchronized };
    const seen = Number(values['seenZxid']);
    // A refused client repeats its attempt, so the time says nothing.
    if (seen > 0) return [{ ...common, kind: 'client', zxid: seen, atMs: null }];
    const zxid = position < end ? loggedZxid(observations, position) : 0;
    return zxid > 0 ? [{ ...common, kind: 'log', zxid, atMs: entry.at, dataDir: values['dataDir'] }] : [];
  });
  if (collected === undefined) return logged;
  const isResynchronized = ['follower', 'observer'].includes(statusOf(server)?.mode ?? '');
  const source = new Date(collected.atMs).toISOString();
  return [...logged, { ...collected, kind: 'collection', source, isResynchronized }];
}
