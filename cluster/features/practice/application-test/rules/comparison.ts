/** Compares the latest seconds of a round with the control. */

import type { TestFinding } from '../../../../api/faults/application-tests.ts';
import { parentPath } from '../../../../base/path.ts';
import { type DisplayText, joinText } from '../../../../i18n/message.ts';
import { applicationTestMessages as messages } from '../../../../i18n/messages/application-test.en.ts';
import { shortList } from '../../client-history/session-text.ts';
import { duplicateFindings } from './duplicates.ts';
import type { Expectation, ExpectedActivity, ExpectedHolding } from './expectation.ts';
import { generalize, type HoldingKind, holdingKinds, matchCounts } from './keys.ts';
import type { ProcessEnd, RunRecord, Sample } from './run-record.ts';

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
}

const texts = {
  registration: { missing: messages.missingRegistration, present: messages.registrations },
  candidate: { missing: messages.missingCandidate, present: messages.candidates },
  watcher: { missing: messages.missingWatcher, present: messages.watchers },
} as const;

export function compare(expectation: Expectation, run: RunRecord, period: Period): Comparison {
  // A slow query can leave a period without a sample of its own.
  const within = run.samplesIn(period.fromMs, period.toMs);
  const samples = within.length > 0 ? within : run.samples.slice(-1);
  const parts = [
    compareEnds(expectation, run),
    compareHoldings(expectation, run, samples),
    compareActivities(expectation, run, period),
  ];
  return {
    // A session that waits for itself comes first, because it explains the other findings.
    findings: [...duplicateFindings(expectation, run, samples), ...parts.flatMap(({ findings }) => findings)],
    evidence: parts.flatMap(({ evidence }) => evidence),
    progress: parts.reduce(
      (sum, { progress }) => sum + progress,
      Math.min(expectation.connected, samples.at(-1)?.connected ?? 0),
    ),
  };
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
  { ends }: RunRecord,
): readonly ProcessEnd[] {
  const final = ends.filter(({ isRestarted }) => !isRestarted);
  return [...final.filter(({ code }) => code !== 0), ...final.filter(({ code }) => code === 0).slice(ended)];
}

export function exitFinding([first, ...others]: readonly ProcessEnd[], advice: DisplayText): TestFinding[] {
  if (first === undefined) return [];
  const { instance, code, signal } = first;
  const text =
    signal === null ? messages.exitCode({ instance, code }) : messages.exitSignal({ instance, signal });
  const more = others.length === 0 ? [] : [messages.moreOfKind({ count: others.length })];
  return [{ kind: 'exit', text: joinText([text, ...more], ' '), advice }];
}

function compareEnds(expectation: Expectation, run: RunRecord): Comparison {
  const { ended, isFinished, control, known } = expectation;
  const findings = exitFinding(unexpectedEnds(expectation, run), messages.exitAdvice);
  const progress = run.ends.filter(({ isRestarted }) => !isRestarted).length;
  if (findings.length === 0 && progress < ended)
    findings.push({ kind: 'exit', text: messages.notEnded, advice: null });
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
  const skipped = writes.filter(([key]) => found.get(key) === 0).map(([, activity]) => requestText(activity));
  if (skipped.length > 0)
    findings.push({
      kind: 'activity',
      text: messages.skipped({ requests: shortList(skipped) }),
      advice: null,
    });
  return { findings, evidence: [messages.finished], progress };
}

type Counted = ExpectedHolding & { readonly key: string; readonly found: number };

function compareHoldings(
  { holdings, known }: Expectation,
  run: RunRecord,
  samples: readonly Sample[],
): Comparison {
  const matches = samples.map(({ counts, checked }) => {
    const all = new Map(counts);
    for (const [key, count] of checked) all.set(key, count + (all.get(key) ?? 0));
    return matchCounts(holdings, all, known);
  });
  const counted = [...holdings].map(([key, holding]): Counted => {
    const counts = matches.map((match) => match.get(key) ?? 0);
    const found = counts.length === 0 ? 0 : holding.isSteady ? Math.min(...counts) : Math.max(...counts);
    return { ...holding, key, found };
  });
  const findings = holdingKinds.flatMap((kind) => {
    const lacking = counted.filter((it) => it.kind === kind && it.found < it.count);
    return lacking.length === 0 ? [] : holdingFinding(kind, lacking, run);
  });
  const evidence = holdingEvidence(counted.map((it) => ({ ...it, count: it.found })));
  return { findings, evidence, progress: sum([...(matches.at(-1)?.values() ?? [])]) };
}

function holdingFinding(kind: HoldingKind, lacking: readonly Counted[], run: RunRecord): TestFinding {
  const expected = sum(lacking.map(({ count }) => count));
  const found = sum(lacking.map((it) => it.found));
  const missing = lacking.flatMap(({ key, paths }) => missingPaths(paths, run.present.get(key) ?? []));
  const paths = shortList([...new Set(kind === 'candidate' ? missing.map(parentPath) : missing)]);
  const existing = lacking.flatMap(({ key }) => {
    const path = run.existing.get(key);
    return path === undefined || run.present.get(key)?.includes(path)
      ? []
      : messages.ownZnodeAdvice({ path });
  });
  const usual = kind === 'watcher' ? messages.watchAdvice : messages.createAdvice;
  return {
    kind,
    text: texts[kind].missing({ count: expected - found, paths, found, expected }),
    advice: isConnected(run) ? (existing[0] ?? usual) : messages.noSessionAdvice,
  };
}

/** The paths of the control that have no counterpart now. A count that was low only for a while leaves all of them. */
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
  const longestMs = [...activities.values()].reduce((most, { periodMs }) => Math.max(most, periodMs), 0);
  const active = new Map<string, number>();
  for (const [key, { occurrences, bySession }] of activities.size === 0 ? [] : run.activities) {
    const pauseMs = Math.max(
      periodsAllowed * (activities.get(key)?.periodMs ?? longestMs),
      pauseAllowedMinMs,
    );
    const continues = (times: readonly number[]) =>
      (times.at(-period.occurrences) ?? 0) >= run.disturbedAtMs &&
      period.toMs - (times.at(-1) ?? 0) <= pauseMs;
    if (continues(occurrences))
      active.set(key, Math.max(1, [...bySession.values()].filter(continues).length));
  }
  const matched = matchCounts(activities, active, known);
  const counted = [...activities].map(([key, activity]) => ({ ...activity, found: matched.get(key) ?? 0 }));
  const stopped = counted
    .filter(({ found, count }) => found < count)
    .map(({ found, count: expected, ...activity }) =>
      found === 0
        ? requestText(activity)
        : messages.fewerSessions({ request: requestText(activity), found, expected }),
    );
  const text = messages.stopped({ count: stopped.length, requests: shortList(stopped) });
  const advice = isConnected(run) ? messages.stoppedAdvice : messages.noSessionAdvice;
  return {
    findings: stopped.length === 0 ? [] : [{ kind: 'activity', text, advice }],
    evidence: activityEvidence(counted.filter(({ found, count }) => found >= count)),
    progress: sum([...matched.values()]),
  };
}

function holdingEvidence(holdings: readonly ExpectedHolding[]): readonly DisplayText[] {
  return holdingKinds.flatMap((kind) => {
    const count = sum(holdings.filter((it) => it.kind === kind).map((it) => it.count));
    return count === 0 ? [] : texts[kind].present({ count });
  });
}

function activityEvidence(activities: readonly ExpectedActivity[]): readonly DisplayText[] {
  const kinds = [...new Set(activities.map(({ kind }) => kind))];
  return kinds.length === 0 ? [] : [messages.repeats({ requests: shortList(kinds) })];
}

/** The name of a sequential znode means nothing in another run. */
const requestText = ({ kind, path }: Pick<ExpectedActivity, 'kind' | 'path'>) =>
  messages.request({ request: kind, path: path.replace(/[^/]*\d{10}$/, '*') });

const isConnected = ({ samples }: RunRecord): boolean => (samples.at(-1)?.connected ?? 0) > 0;

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
