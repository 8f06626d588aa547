/** Derives from the control what an application must hold and do again after a fault. */

import type { RequestKind } from '../../../../engine/observation/traced-requests.ts';
import { type HoldingKind, siblingsKey } from './keys.ts';
import type { Activity, RunRecord, Sample } from './run-record.ts';

/** The control lasts at least this long after the application's last change. */
export const observationMs = 8_000;
const occurrencesMin = 3;
/** A client may choose at random among more siblings than this, so their requests are compared together. */
const siblingsApartMax = 3;
const pauseMinMs = 1_500;
/** Another session can do these first, so only one has to succeed. */
const contestedKinds: readonly RequestKind[] = ['create', 'create-ephemeral', 'delete', 'multi'];

export interface ExpectedHolding {
  readonly kind: HoldingKind;
  readonly count: number;
  /** The count never fell below `count`. Otherwise it is enough to reach that count at some time. */
  readonly isSteady: boolean;
  readonly paths: readonly string[];
}

export interface ExpectedActivity extends Pick<Activity, 'kind' | 'path'> {
  /** The number of sessions that repeat it. */
  readonly count: number;
  /** The longest time between two occurrences. */
  readonly periodMs: number;
}

export interface Expectation {
  readonly control: RunRecord;
  readonly holdings: ReadonlyMap<string, ExpectedHolding>;
  /** Every request that the application repeats, and those among them that it must send again. */
  readonly repeated: ReadonlyMap<string, ExpectedActivity>;
  readonly activities: ReadonlyMap<string, ExpectedActivity>;
  /** The keys of everything that occurs in the control. */
  readonly known: ReadonlySet<string>;
  /** The keys whose count has only risen until the end of the control. */
  readonly growing: ReadonlySet<string>;
  /** The lowest number of connected sessions. */
  readonly connected: number;
  /** The number of processes that have ended. */
  readonly ended: number;
  /** Every process has ended, so only the ends and the writes are compared. */
  readonly isFinished: boolean;
  /** The time from the first session to the last change, or to the end of the processes. */
  readonly startMs: number;
}

export interface ControlEnd {
  readonly atMs: number;
  readonly isFinished: boolean;
  /** The watches, once for each session, that the application has left behind and no longer uses. */
  readonly unusedWatches: readonly string[];
}

export function expectationOf(
  control: RunRecord,
  { atMs, isFinished, unusedWatches }: ControlEnd,
): Expectation {
  const fromMs = Math.min(control.changedAtMs, atMs - observationMs);
  const samples = isFinished ? [] : control.samplesIn(Math.max(fromMs, control.connectedAtMs ?? 0), atMs);
  const latest = samples.filter((sample) => sample.atMs >= atMs - observationMs);
  const holdings = new Map<string, ExpectedHolding>();
  const growing = new Set<string>();
  for (const [key, { kind, paths }] of control.holdings) {
    if (!control.tested.has(key)) continue;
    const counts = countsOf(samples, key);
    const isRising = counts.every((count, index) => count >= (counts[index - 1] ?? 0));
    if (isRising && (counts.at(-1) ?? 0) > (counts[0] ?? 0)) growing.add(key);
    const unused = unusedWatches.filter((path) => siblingsKey('watcher', path) === key);
    // The median ignores a peak, which a run after a fault need not reach.
    const usual = Math.min(median(counts), median(countsOf(latest, key)));
    const count = (growing.has(key) ? Math.min(usual, 1) : usual) - unused.length;
    const isSteady = counts.every((it) => it >= usual);
    if (count > 0)
      holdings.set(key, { kind, count, isSteady, paths: paths.filter((it) => !unused.includes(it)) });
  }
  const connectedAtMs = control.connectedAtMs ?? atMs;
  // An application that never stops changing has no end of its start.
  const startedAtMs =
    fromMs === control.changedAtMs ? fromMs : Math.min(control.changedAtMs, connectedAtMs + observationMs);
  const repeated = isFinished ? new Map<string, ExpectedActivity>() : repeatedActivities(control, atMs);
  return {
    control,
    holdings,
    repeated,
    // A client sets a watch only while it has to wait.
    activities: new Map([...repeated].filter(([, { kind }]) => !/watch/i.test(kind))),
    known: new Set([...control.holdings.keys(), ...control.activities.keys()]),
    growing,
    connected: samples.reduce((lowest, it) => Math.min(lowest, it.connected), samples[0]?.connected ?? 0),
    ended: control.ends.filter((end) => end.atMs <= atMs).length,
    isFinished,
    startMs: Math.max(0, (isFinished ? atMs : startedAtMs) - connectedAtMs),
  };
}

export const hasEvidence = ({ holdings, activities, isFinished, control }: Expectation): boolean =>
  isFinished ? control.firstRequests.size > 0 : holdings.size + activities.size > 0;

/** Whether a request that has occurred twice, with a long pause, may be about to occur again. */
export function mayRepeat({ activities, tested }: RunRecord, nowMs: number): boolean {
  return [...activities].some(([key, { occurrences }]) => {
    const [first = 0, second = 0] = occurrences;
    return tested.has(key) && occurrences.length === 2 && nowMs - second < 1.5 * (second - first);
  });
}

function repeatedActivities(control: RunRecord, toMs: number): ReadonlyMap<string, ExpectedActivity> {
  const repeated = new Map<string, ExpectedActivity>();
  const bySiblings = new Map<string, readonly string[]>();
  // When the server has removed an empty container, a client looks for its ancestors and creates it again.
  const recreates = [...control.activities.values()].some(
    ({ kind, occurrences }) => kind === 'create-container' && occurrences.length >= occurrencesMin - 1,
  );
  for (const [key, { kind, path, siblings, occurrences, bySession }] of control.activities) {
    const periodMs = control.tested.has(key) ? periodOf(occurrences, toMs) : null;
    if (periodMs === null || kind === 'create-container' || (recreates && kind === 'exists')) continue;
    const isContested = contestedKinds.includes(kind) || (key.endsWith('*') && !kind.endsWith('sequential'));
    const periods = isContested
      ? []
      : [...bySession.values()].flatMap((times) => periodOf(times, toMs) ?? []);
    repeated.set(key, {
      kind,
      path,
      count: Math.max(1, periods.length),
      periodMs: Math.max(periodMs, ...periods),
    });
    if (key !== siblings) bySiblings.set(siblings, [...(bySiblings.get(siblings) ?? []), key]);
  }
  for (const [siblings, keys] of bySiblings)
    for (const key of keys.length > siblingsApartMax ? keys : [siblings]) repeated.delete(key);
  return repeated;
}

/** The longest pause between the occurrences, or null unless they continue until `toMs`. */
function periodOf(occurrences: readonly number[], toMs: number): number | null {
  const times = occurrences.filter((atMs) => atMs <= toMs);
  const periodMs = times.reduce((most, atMs, index) => Math.max(most, atMs - (times[index - 1] ?? atMs)), 0);
  const isContinuing = toMs - (times.at(-1) ?? 0) <= Math.max(1.5 * periodMs, pauseMinMs);
  return times.length >= occurrencesMin && isContinuing ? periodMs : null;
}

const countsOf = (samples: readonly Sample[], key: string) =>
  samples.map(({ counts }) => counts.get(key) ?? 0);

const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[Math.floor((values.length - 1) / 2)] ?? 0;
