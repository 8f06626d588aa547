/** Derives from the control what an application must hold and do again after a fault. */

import { siblingsKey } from '../../client-history/recovery-rules.ts';
import { isOneTime, type WatchKind } from '../../client-history/watch-kinds.ts';
import { type Loop, observationMs } from './loops.ts';
import type { HoldingKind, Reaction, RunRecord, Sample } from './run-record.ts';
import { findStart, type Start } from './start.ts';

export interface ExpectedHolding {
  readonly kind: HoldingKind;
  readonly watch: WatchKind | null;
  readonly count: number;
  /** The count never fell below `count`. Otherwise it is enough to reach that count at some time. */
  readonly isSteady: boolean;
  readonly paths: readonly string[];
}

export interface Expectation {
  /** Whether the application was shown to depend on this watch. A lazy cache sets its watch only on demand. */
  needsWatch(kind: WatchKind, path: string): boolean;
  readonly control: RunRecord;
  readonly trial: WatchTrial;
  readonly start: Start;
  readonly holdings: ReadonlyMap<string, ExpectedHolding>;
  /** Every request that the application repeats, and those among them that it must send again. */
  readonly repeated: ReadonlyMap<string, Loop>;
  readonly activities: ReadonlyMap<string, Loop>;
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
  /** The time from the first session to the end of the control. */
  readonly observedMs: number;
}

/** What the application has done when Muster fired its one-time watches. */
export interface WatchTrial {
  /** The watches on missing znodes, once for each session, that the application has left behind and no longer uses. */
  readonly unusedWatches: readonly string[];
  /** The requests that have followed the events of the watches which the application keeps. */
  readonly reactions: readonly Reaction[];
  hasReacted(kind: WatchKind, path: string): boolean;
}

export const noTrial: WatchTrial = { unusedWatches: [], reactions: [], hasReacted: () => false };

export interface ControlEnd extends WatchTrial {
  readonly atMs: number;
  readonly isFinished: boolean;
}

export function expectationOf(control: RunRecord, end: ControlEnd): Expectation {
  const { atMs, isFinished } = end;
  const connectedAtMs = control.state.connectedAtMs ?? atMs;
  const fromMs = Math.max(Math.min(control.state.changedAtMs, atMs - observationMs), connectedAtMs);
  const samples = isFinished ? [] : control.samplesIn(fromMs, atMs);
  const { holdings, growing } = expectedHoldings(control, samples, end);
  const connected = samples.reduce(
    (lowest, it) => Math.min(lowest, it.connected),
    samples[0]?.connected ?? 0,
  );
  const firstTime = (holds: (sample: Sample) => boolean) => control.samples.find(holds)?.atMs ?? 0;
  const reachedAtMs = [...holdings].reduce(
    (last, [key, { count }]) =>
      Math.max(
        last,
        firstTime(({ counts }) => (counts.get(key) ?? 0) >= count),
      ),
    isFinished ? 0 : firstTime((sample) => sample.connected >= connected),
  );
  const { start, loops } = findStart(control, { fromMs: reachedAtMs, toMs: atMs });
  const repeated = isFinished ? new Map<string, Loop>() : withoutContainers(loops, control);
  // Without a signal, a program that ends by itself has no start that could be told from its work.
  const hasStart = !isFinished || start.hasSignal;
  return {
    control,
    trial: end,
    needsWatch: (kind, path) => !isOneTime(kind) || end.hasReacted(kind, path),
    start: hasStart ? start : { ...start, durationMs: 0, requests: new Set() },
    holdings,
    repeated,
    // A client sets a watch only while it has to wait.
    activities: new Map([...repeated].filter(([, { kind }]) => !/watch/i.test(kind))),
    known: new Set([...control.holdings.keys(), ...control.activities.keys()]),
    growing,
    connected,
    ended: control.state.ends.filter((it) => it.atMs <= atMs).length,
    isFinished,
    observedMs: atMs - connectedAtMs,
  };
}

export const hasEvidence = ({ holdings, activities, isFinished, control }: Expectation): boolean =>
  isFinished ? control.firstRequests.size > 0 : holdings.size + activities.size > 0;

/** The time that a process needs from its own start to the state of the control. */
export const startupMs = ({ start, isFinished, observedMs }: Expectation): number =>
  start.launchMs + (isFinished ? observedMs : start.durationMs);

/** The keys of the writes that a program which ends by itself must also make after a fault. */
export const requiredWrites = ({ control, isFinished }: Expectation) =>
  // The other writes depend on what an ended session has left, or on which instance was first.
  new Map(
    [...control.activities].filter(
      ([key, { kind, siblings }]) =>
        isFinished && key === siblings && ['create', 'create-sequential', 'setData'].includes(kind),
    ),
  );

export const longestPeriodMs = ({ activities }: Pick<Expectation, 'activities'>): number =>
  [...activities.values()].reduce((most, { periodMs }) => Math.max(most, periodMs), 0);

function expectedHoldings(
  control: RunRecord,
  samples: readonly Sample[],
  { atMs, unusedWatches }: ControlEnd,
) {
  const latest = samples.filter((sample) => sample.atMs >= atMs - observationMs);
  const holdings = new Map<string, ExpectedHolding>();
  const growing = new Set<string>();
  for (const [key, { kind, watch, paths }] of control.holdings) {
    if (!control.tested.has(key)) continue;
    const counts = countsOf(samples, key);
    const isRising = counts.every((count, index) => count >= (counts[index - 1] ?? 0));
    if (isRising && (counts.at(-1) ?? 0) > (counts[0] ?? 0)) growing.add(key);
    const unused = unusedWatches.filter((path) => siblingsKey('data', path) === key);
    // The median ignores a peak, which a run after a fault need not reach.
    const usual = Math.min(median(counts), median(countsOf(latest, key)));
    const count = (growing.has(key) ? Math.min(usual, 1) : usual) - unused.length;
    const isSteady = counts.every((it) => it >= usual);
    if (count > 0)
      holdings.set(key, { kind, watch, count, isSteady, paths: paths.filter((it) => !unused.includes(it)) });
  }
  return { holdings, growing };
}

/** When the server has removed an empty container, a client looks for its ancestors and creates it again. */
export function recreatesContainer({ activities }: RunRecord): (request: Pick<Loop, 'kind'>) => boolean {
  const recreates = [...activities.values()].some(
    ({ kind, occurrences }) => kind === 'create-container' && occurrences.length > 1,
  );
  return ({ kind }) => kind === 'create-container' || (recreates && kind === 'exists');
}

function withoutContainers(loops: ReadonlyMap<string, Loop>, control: RunRecord) {
  const isExempt = recreatesContainer(control);
  return new Map([...loops].filter(([, loop]) => !isExempt(loop)));
}

const countsOf = (samples: readonly Sample[], key: string) =>
  samples.map(({ counts }) => counts.get(key) ?? 0);

const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[Math.floor((values.length - 1) / 2)] ?? 0;
