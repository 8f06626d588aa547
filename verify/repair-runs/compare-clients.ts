/** Compares what the accounts say about each client with that client's own record. */

import type { FaultRecord } from '#api/faults/faults.ts';
import type { AffectedClient, FailureAccount } from '#api/history/accounts.ts';
import type { TimeRange } from '#api/history/timeline.ts';
import type { WitnessEvent } from './witnesses.ts';

/** The two ends of a connection see an event at different times, especially on a busy machine. */
export const toleranceMs = 500;

interface Evidence {
  readonly failures: readonly FailureAccount[];
  readonly faults: readonly FaultRecord[];
  readonly record: readonly WitnessEvent[];
  readonly memberAt: (port: number | undefined) => number | undefined;
  /** The times in which the clients were suspended. */
  readonly freezes: readonly TimeRange[];
  /** The znodes of the ledger that exist at the end. */
  readonly kept: ReadonlySet<string>;
}

type Comparison = readonly [subject: string, reported: unknown, recorded: unknown, agrees?: boolean];

/** Returns the number of comparisons, and a line for each disagreement. */
export function compareClients(evidence: Evidence): {
  readonly count: number;
  readonly problems: readonly string[];
} {
  const accounts = evidence.failures.flatMap(({ account }) => account ?? []);
  const comparisons = [...new Set(evidence.record.map(({ session }) => session))].flatMap((session) => {
    const events = evidence.record.filter((event) => event.session === session);
    const rows = accounts.flatMap(({ clients }) => clients).filter((row) => row.session === session);
    return [
      ...compareMoves(rows, events, evidence),
      ...compareEnd(rows, events),
      compareWait(rows, events, evidence),
      compareLoss(events, evidence),
    ].map(([subject, ...rest]): Comparison => [`${events[0]?.name} (${session}), ${subject}`, ...rest]);
  });
  const problems = comparisons
    .filter(([, reported, recorded, agrees]) => !(agrees ?? String(reported) === String(recorded)))
    .map(([subject, reported, recorded]) => `${subject}: reported ${reported}, recorded ${recorded}`);
  return { count: comparisons.length, problems };
}

const pathsOf = (events: readonly WitnessEvent[], kind: WitnessEvent['kind']) =>
  [...new Set(events.flatMap((event) => (event.kind === kind ? (event.path ?? []) : [])))].sort();

function compareMoves(
  rows: readonly AffectedClient[],
  events: readonly WitnessEvent[],
  { memberAt }: Evidence,
): Comparison[] {
  const members = events.filter(({ kind }) => kind === 'connected').map(({ port }) => memberAt(port));
  let position = 0;
  const moves = rows.map(({ firstMember, lastMember, reconnections }): Comparison => {
    position += reconnections;
    return ['members', [firstMember, lastMember], [members[position - reconnections], members[position]]];
  });
  return [
    ...moves,
    ['reconnections', position, members.length - 1],
    ['still waiting', rows.some(({ isWaiting }) => isWaiting), false],
  ];
}

function compareEnd(rows: readonly AffectedClient[], events: readonly WitnessEvent[]): Comparison[] {
  const ends = rows.flatMap(({ end }) => end ?? []);
  const told = events.find(({ kind }) => kind === 'expired');
  const expiries: Comparison = ['expiries', ends.length, Number(told !== undefined)];
  const [end] = ends;
  if (!end?.loss || told === undefined) return [expiries];
  const { ephemerals, locks, watches } = end.loss;
  const created = pathsOf(events, 'ephemeral').filter((path) => !pathsOf(events, 'deleted').includes(path));
  // The client does not know whether a request without a response was applied.
  const isCertain = (path: string) =>
    created.includes(path) || !pathsOf(events, 'failed').some((it) => path.startsWith(it));
  const isHolder = events.some(({ kind }) => kind === 'locked');
  const lastConnection = events.slice(events.findLastIndex(({ kind }) => kind === 'connected'));
  // The watch on the predecessor has fired once the lock is held.
  const watched = pathsOf(lastConnection, 'watch').filter((path) => !isHolder || !path.includes('__lock__'));
  const servedAtMs = events.findLast(({ kind }) => kind === 'answered')?.fromMs ?? 0;
  const isInRange =
    end.atMs >= servedAtMs - toleranceMs &&
    (end.kind === 'invalidated' || end.atMs <= told.atMs + toleranceMs);
  return [
    expiries,
    ['time of the expiry', end.atMs, [servedAtMs, told.atMs], isInRange],
    ['ephemeral znodes', ephemerals.paths.filter(isCertain), created],
    ['held the lock', locks.some(({ wasHeld }) => wasHeld), isHolder],
    ['watches', watches.paths.toSorted(), watched],
  ];
}

/** The times for which the client was disconnected or had a request outstanding, until its session ended at `endMs`. */
export function recordedWaits(events: readonly WitnessEvent[], endMs: number) {
  return events.flatMap(({ kind, atMs, fromMs = atMs }, index) => {
    if (kind !== 'answered' && kind !== 'failed' && kind !== 'disconnected') return [];
    const state = events.slice(0, index + 1).findLast((event) => /connected|expired/.test(event.kind));
    // Kazoo fails the outstanding requests just before it announces the lost connection.
    const next = events.slice(index).find((event) => event.kind !== 'failed' && event.kind !== 'error');
    const toMs =
      state?.kind === 'connected' && next?.kind !== 'disconnected'
        ? atMs
        : (events.slice(index).find((event) => event.kind === 'connected')?.atMs ?? endMs);
    // Kazoo can queue a request before the session exists.
    return {
      fromMs: Math.max(fromMs, events[0]?.atMs ?? 0),
      toMs: Math.min(toMs, endMs),
      isDisconnected: kind === 'disconnected',
    };
  });
}

/** A third of the longest session timeout that a freeze outlasts. */
const heartbeatMsMax = 2_000;

/** A time that a client has measured across its own suspension says nothing about the ensemble. */
export const spansFreeze = ({ fromMs, toMs }: TimeRange, freezes: readonly TimeRange[]): boolean =>
  freezes.some((freeze) => fromMs <= freeze.toMs + toleranceMs && toMs >= freeze.fromMs);

function compareWait(
  rows: readonly AffectedClient[],
  events: readonly WitnessEvent[],
  { failures, faults, freezes }: Evidence,
): Comparison {
  const endMs = rows.find(({ end }) => end !== null)?.end?.atMs ?? Number.POSITIVE_INFINITY;
  const waits = recordedWaits(events, endMs).filter(
    ({ fromMs, toMs, isDisconnected }) =>
      isDisconnected || failures.some((it) => toMs >= it.atMs && fromMs <= (it.account.endedAtMs ?? toMs)),
  );
  // A client notices a cut only after a timeout. Which clients a member's fault has cut is not recorded.
  const sinceCuts = (kind: 'client' | 'clientLinks') =>
    faults.flatMap(({ request: { fault }, client, injectedAtMs: fromMs, healedAtMs }): TimeRange[] => {
      if (fault.kind !== kind || fault.mode !== 'cut' || (client && client.session !== events[0]?.session))
        return [];
      const cut = { fromMs, toMs: Math.min(healedAtMs ?? endMs, endMs) };
      const noticed = waits.filter((wait) => wait.toMs > fromMs && wait.fromMs <= cut.toMs + toleranceMs);
      return [...(client ? [cut] : []), ...noticed.map(({ toMs }) => ({ fromMs, toMs }))];
    });
  const longestOf = (ranges: readonly TimeRange[]) =>
    Math.round(Math.max(0, ...ranges.map(({ fromMs, toMs }) => toMs - fromMs)));
  const recorded = longestOf([
    ...waits.filter((wait) => !spansFreeze(wait, freezes)),
    ...sinceCuts('client'),
  ]);
  // A suspended client cannot record a wait. Its silence begins with its last heartbeat or request before that.
  const silences = freezes.map((freeze) => ({
    fromMs: Math.min(
      freeze.fromMs - heartbeatMsMax,
      ...waits.flatMap((wait) => (spansFreeze(wait, [freeze]) ? wait.fromMs : [])),
    ),
    toMs: Math.min(
      endMs,
      Math.max(freeze.toMs, ...waits.flatMap((wait) => (spansFreeze(wait, [freeze]) ? wait.toMs : []))),
    ),
  }));
  const longest = (list: readonly AffectedClient[]) =>
    Math.max(0, ...list.map((row) => row.withoutServiceMs));
  const agrees =
    recorded <= longest(rows) + toleranceMs &&
    Math.max(recorded, longestOf([...sinceCuts('clientLinks'), ...silences])) >=
      longest(rows.filter((row) => !row.isUpperBound)) - toleranceMs;
  return ['milliseconds without service', longest(rows), recorded, agrees];
}

function compareLoss(events: readonly WitnessEvent[], { failures, kept }: Evidence): Comparison {
  const inLedger = (path: string) => path.startsWith('/ledger');
  const missing = pathsOf(events, 'created').filter((path) => inLedger(path) && !kept.has(path)).length;
  const reported = failures
    .flatMap(({ account }) => account.data ?? [])
    .flatMap(({ kind, writes }) => (kind === 'lost' ? writes : []))
    .filter(({ session, path }) => session === events[0]?.session && inLedger(path))
    .reduce((sum, { count }) => sum + count, 0);
  const isUncertain = failures.some(({ account }) =>
    /^At least|trees differed/.test(String(account.summary.data)),
  );
  return ['lost writes', reported, missing, isUncertain ? reported <= missing : reported === missing];
}
