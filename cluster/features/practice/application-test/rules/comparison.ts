/** Compares the latest seconds of a round with the control. */

import type { TestFinding } from '#api/faults/application-tests.ts';
import { parentPath } from '#base/path.ts';
import { generalize } from '#base/path-pattern.ts';
import { type DisplayText, joinText } from '#i18n/message.ts';
import { applicationTestMessages as messages } from '#i18n/messages/application-test.en.ts';
import { shortList } from '../../client-history/session-text.ts';
import { duplicateFinding, findDuplicates } from './duplicates.ts';
import { shortPath } from './evidence.ts';
import { type Expectation, type ExpectedHolding, longestPeriodMs } from './expectation.ts';
import { matchCounts } from './keys.ts';
import type { Loop } from './loops.ts';
import type { HoldingKind, ProcessEnd, RunRecord, Sample } from './run-record.ts';

/** An activity has stopped if it pauses this many times longer than it ever does in the control. */
export const periodsAllowed = 3;
const pauseAllowedMinMs = 2_000;

export interface Comparison {
  readonly findings: readonly TestFinding[];
  /** What is as in the control. */
  readonly evidence: readonly DisplayText[];
  /** How much of the control the latest sample has. It rises while the application recovers. */
  readonly progress: number;
}

export interface Period {
  /** The samples from this time on must show what the control holds. */
  readonly fromMs: number;
  readonly toMs: number;
  /** A repeated request must have occurred this often since the last disturbance. */
  readonly occurrences: number;
  /** The differences on these paths get findings of their own, so that they hide no other. */
  acceptsPath?(path: string): boolean;
}

const lockTexts = {
  kind: 'candidate',
  missing: messages.missingContender,
  present: messages.contenders,
} as const;
const texts = {
  registration: {
    kind: 'registration',
    missing: messages.missingRegistration,
    present: messages.registrations,
  },
  candidate: { kind: 'candidate', missing: messages.missingCandidate, present: messages.candidates },
  lock: lockTexts,
  lease: lockTexts,
  watcher: { kind: 'watcher', missing: messages.missingWatcher, present: messages.watchers },
} as const satisfies Record<HoldingKind, object>;
const textGroups = [...new Set(Object.values(texts))];
type Texts = (typeof textGroups)[number];

export function compare(expectation: Expectation, run: RunRecord, period: Period): Comparison {
  // A slow query can leave a period without a sample of its own.
  const within = run.samplesIn(period.fromMs, period.toMs);
  const samples = within.length > 0 ? within : run.samples.slice(-1);
  const parts = [
    compareEnds(expectation, run, period),
    compareHoldings(expectation, run, { ...period, samples }),
    compareActivities(expectation, run, period),
  ];
  const found = findDuplicates(expectation, run, samples);
  const duplicates = ['ownLock', 'duplicate'].flatMap((kind) =>
    splitByAcceptance(
      found.filter((it) => it.kind === kind),
      period,
    ).map(duplicateFinding),
  );
  return {
    // A session that waits for itself comes first, because it explains the other findings.
    findings: [...duplicates, ...parts.flatMap(({ findings }) => findings)],
    evidence: parts.flatMap(({ evidence }) => evidence),
    progress: parts.reduce(
      (sum, { progress }) => sum + progress,
      Math.min(expectation.connected, samples.at(-1)?.connected ?? 0),
    ),
  };
}

/** Returns the items that are not accepted and those that are, unless such a group is empty. */
function splitByAcceptance<Item extends { readonly path: string }>(
  items: readonly Item[],
  { acceptsPath }: Period,
): readonly (readonly [Item, ...Item[]])[] {
  return [false, true].flatMap((isAccepted) => {
    const [first, ...others] = items.filter(({ path }) => (acceptsPath?.(path) ?? false) === isAccepted);
    return first === undefined ? [] : [[first, ...others] as const];
  });
}

/** What a run must show in order to pass. */
export function describeExpectation({
  holdings,
  activities,
  isFinished,
}: Expectation): readonly DisplayText[] {
  return [
    ...(isFinished ? [messages.finished] : []),
    ...holdingEvidence([...holdings.values()]),
    ...activityEvidence([...activities.values()]),
  ];
}

/** The ends that the control does not have, and after which the process stays down. */
export function unexpectedEnds(
  { ended }: Pick<Expectation, 'ended'>,
  { state: { ends } }: RunRecord,
): readonly ProcessEnd[] {
  const final = ends.filter(({ restart }) => restart === null);
  return [...final.filter(({ code }) => code !== 0), ...final.filter(({ code }) => code === 0).slice(ended)];
}

export function exitFinding([first, ...others]: readonly ProcessEnd[], advice: DisplayText): TestFinding[] {
  if (first === undefined) return [];
  const { instance, code, signal } = first;
  const text =
    signal === null ? messages.exitCode({ instance, code }) : messages.exitSignal({ instance, signal });
  const more = others.length === 0 ? [] : [messages.moreOfKind({ count: others.length })];
  return [{ kind: 'exit', text: joinText([text, ...more], ' '), advice, paths: [] }];
}

function compareEnds(expectation: Expectation, run: RunRecord, period: Period): Comparison {
  const { ended, isFinished, control, known } = expectation;
  const findings = exitFinding(unexpectedEnds(expectation, run), messages.exitAdvice);
  const progress = run.state.ends.filter(({ restart }) => restart === null).length;
  if (findings.length === 0 && progress < ended)
    findings.push({ kind: 'exit', text: messages.notEnded, advice: null, paths: [] });
  if (findings.length > 0 || !isFinished) return { findings, evidence: [], progress };
  // The other writes depend on what an ended session has left, or on which instance was first.
  const writes = [...control.activities].filter(
    ([key, { kind, siblings }]) =>
      key === siblings && ['create', 'create-sequential', 'setData'].includes(kind),
  );
  const found = matchCounts(
    new Map(writes.map(([key]) => [key, { count: 1 }])),
    new Map([...run.activities.keys()].map((key) => [key, 1])),
    known,
  );
  const skipped = writes
    .filter(([key]) => found.get(key) === 0)
    .map(([, activity]) => namedRequest(activity));
  for (const group of splitByAcceptance(skipped, period)) {
    const text = messages.skipped({ requests: shortList(group.map((it) => it.text)) });
    findings.push({ kind: 'activity', text, advice: null, paths: pathsOf(group) });
  }
  return { findings, evidence: [messages.finished], progress };
}

type Counted = ExpectedHolding & { readonly key: string; readonly found: number };

function compareHoldings(
  { holdings, known }: Expectation,
  run: RunRecord,
  period: Period & { readonly samples: readonly Sample[] },
): Comparison {
  const matches = period.samples.map(({ counts, checked }) => {
    const all = new Map(counts);
    for (const [key, count] of checked) all.set(key, count + (all.get(key) ?? 0));
    return matchCounts(holdings, all, known);
  });
  const counted = [...holdings].map(([key, holding]): Counted => {
    const counts = matches.map((match) => match.get(key) ?? 0);
    const found = counts.length === 0 ? 0 : holding.isSteady ? Math.min(...counts) : Math.max(...counts);
    return { ...holding, key, found };
  });
  const findings = textGroups.flatMap((group) => {
    const lacking = counted.filter((it) => texts[it.kind] === group && it.found < it.count);
    const missing = lacking.flatMap((holding) =>
      missingPaths(pathsBefore(holding, run), run.state.present.get(holding.key) ?? []).map((path) => ({
        holding,
        path: group.kind === 'candidate' ? parentPath(path) : path,
      })),
    );
    return splitByAcceptance(missing, period).map((items) => holdingFinding(group, items, run));
  });
  const evidence = holdingEvidence(counted.map((it) => ({ ...it, count: it.found })));
  return { findings, evidence, progress: sum([...(matches.at(-1)?.values() ?? [])]) };
}

function holdingFinding(
  { kind, missing: describe }: Texts,
  missing: readonly { readonly holding: Counted; readonly path: string }[],
  run: RunRecord,
): TestFinding {
  const lacking = [...new Set(missing.map(({ holding }) => holding))];
  const expected = sum(lacking.map(({ count }) => count));
  const found = sum(lacking.map((it) => it.found));
  const paths = pathsOf(missing);
  const count = Math.min(expected - found, missing.length);
  const list = shortList(paths.map(shortPath));
  const usual = {
    registration: messages.createAdvice,
    candidate: messages.queueAdvice,
    watcher: messages.watchAdvice,
  };
  return {
    kind,
    text: describe({
      count,
      paths: paths.length > count ? messages.someOf({ count, paths: list }) : list,
      found,
      expected,
    }),
    advice: isConnected(run) ? usual[kind] : messages.noSessionAdvice,
    paths,
  };
}

/** The round's own paths have its ports and ids. The control's stand in for those that it has never had. */
function pathsBefore({ key, paths }: Counted, run: RunRecord): readonly string[] {
  const own = run.holdings.get(key)?.paths ?? [];
  return own.length >= paths.length ? own : paths;
}

/** The paths that have no counterpart now. A count that was low only for a while leaves all of them. */
function missingPaths(expected: readonly string[], present: readonly string[]): readonly string[] {
  let [missing, spare] = [expected, present];
  for (const keyOf of [(path: string) => path, generalize])
    [missing, spare] = [without(missing, spare, keyOf), without(spare, missing, keyOf)];
  return missing.length > 0 ? missing : expected;
}

function without(paths: readonly string[], others: readonly string[], keyOf: (path: string) => string) {
  const left = new Map<string, number>();
  for (const key of others.map(keyOf)) left.set(key, (left.get(key) ?? 0) + 1);
  return paths.filter((path) => {
    const count = left.get(keyOf(path)) ?? 0;
    left.set(keyOf(path), count - 1);
    return count <= 0;
  });
}

function compareActivities({ activities, known }: Expectation, run: RunRecord, period: Period): Comparison {
  const longestMs = longestPeriodMs({ activities });
  const active = new Map<string, number>();
  for (const [key, { occurrences, bySession }] of activities.size === 0 ? [] : run.activities) {
    const pauseMs = Math.max(
      periodsAllowed * (activities.get(key)?.periodMs ?? longestMs),
      pauseAllowedMinMs,
    );
    const continues = (times: readonly number[]) =>
      (times.at(-period.occurrences) ?? 0) >= run.state.disturbedAtMs &&
      period.toMs - (times.at(-1) ?? 0) <= pauseMs;
    if (continues(occurrences))
      active.set(key, Math.max(1, [...bySession.values()].filter(continues).length));
  }
  const matched = matchCounts(activities, active, known);
  const counted = [...activities].map(([key, activity]) => ({ ...activity, found: matched.get(key) ?? 0 }));
  const stopped = counted
    .filter(({ found, count }) => found < count)
    .map(({ found, count: expected, ...activity }) => {
      const { path, text: request } = namedRequest(activity);
      return { path, text: found === 0 ? request : messages.fewerSessions({ request, found, expected }) };
    });
  return {
    findings: splitByAcceptance(stopped, period).map((group) => ({
      kind: 'activity',
      text: messages.stopped({ count: group.length, requests: shortList(group.map(({ text }) => text)) }),
      advice: isConnected(run) ? messages.stoppedAdvice : messages.noSessionAdvice,
      paths: pathsOf(group),
    })),
    evidence: activityEvidence(counted.filter(({ found, count }) => found >= count)),
    progress: sum([...matched.values()]),
  };
}

function holdingEvidence(holdings: readonly ExpectedHolding[]): readonly DisplayText[] {
  return textGroups.flatMap((group) => {
    const count = sum(holdings.filter((it) => texts[it.kind] === group).map((it) => it.count));
    return count === 0 ? [] : group.present({ count });
  });
}

function activityEvidence(activities: readonly Loop[]): readonly DisplayText[] {
  const kinds = [...new Set(activities.map(({ kind }) => kind))];
  return kinds.length === 0 ? [] : [messages.repeats({ requests: shortList(kinds) })];
}

/** The name of a sequential znode means nothing in another run. */
function namedRequest({ kind, path: sent }: Pick<Loop, 'kind' | 'path'>) {
  const path = sent.replace(/[^/]*\d{10}$/, '*');
  return { path, text: messages.request({ request: kind, path: shortPath(path) }) };
}

const pathsOf = (items: readonly { readonly path: string }[]): readonly string[] => [
  ...new Set(items.map(({ path }) => path)),
];

const isConnected = ({ samples }: RunRecord): boolean => (samples.at(-1)?.connected ?? 0) > 0;

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
