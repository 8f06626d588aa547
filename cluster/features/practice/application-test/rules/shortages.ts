/** Finds what an application holds or does in the control, and lacks in the latest seconds of a round. */

import type { TestFinding } from '#api/faults/application-tests.ts';
import { parentPath } from '#base/path.ts';
import { generalize, withoutIds } from '#base/path-pattern.ts';
import { type DisplayText, joinText } from '#i18n/message.ts';
import { applicationTestMessages as messages } from '#i18n/messages/application-test.en.ts';
import { siblingsKey } from '../../client-history/recovery-rules.ts';
import { shortList } from '../../client-history/session-text.ts';
import { watchKinds, watchText } from '../../client-history/watch-kinds.ts';
import { shortPath } from './evidence.ts';
import { type Expectation, type ExpectedHolding, longestPeriodMs, requiredWrites } from './expectation.ts';
import { failedLoop, failureFinding } from './failures.ts';
import { matchCounts } from './keys.ts';
import type { Loop } from './loops.ts';
import {
  moreOfKind,
  namedRequest,
  type Period,
  pathsOf,
  pauseAllowedMs,
  samplesOf,
  splitByAcceptance,
  sum,
} from './period.ts';
import type { HoldingKind, ProcessEnd, RunRecord } from './run-record.ts';

interface Lack {
  readonly findings: readonly TestFinding[];
  /** How much of the control the latest sample has. It rises while the application recovers. */
  readonly progress: number;
}

export interface Shortages extends Lack {
  /** The loops of the control that continue. */
  readonly loops: readonly Loop[];
}

const lockTexts = {
  kind: 'candidate',
  missing: messages.missingContender,
  advice: messages.queueAdvice,
} as const;
const texts = {
  registration: {
    kind: 'registration',
    missing: messages.missingRegistration,
    advice: messages.createAdvice,
  },
  candidate: { kind: 'candidate', missing: messages.missingCandidate, advice: messages.queueAdvice },
  lock: lockTexts,
  lease: lockTexts,
  watcher: { kind: 'watcher', missing: messages.missingWatcher, advice: messages.watchAdvice },
  idleWatch: { kind: 'idleWatch', missing: messages.missingWatcher, advice: messages.idleWatchAdvice },
} as const satisfies Record<HoldingKind | 'idleWatch', object>;
const textGroups = [...new Set(Object.values(texts))];
type Texts = (typeof textGroups)[number];

export function findShortages(expectation: Expectation, run: RunRecord, period: Period): Shortages {
  const activities = compareActivities(expectation, run, period);
  const parts = [
    compareEnds(expectation, run, period),
    compareHoldings(expectation, run, period),
    activities,
  ];
  const connected = Math.min(expectation.connected, samplesOf(run, period).at(-1)?.connected ?? 0);
  return {
    findings: parts.flatMap(({ findings }) => findings),
    progress: connected + sum(parts.map(({ progress }) => progress)),
    loops: activities.loops,
  };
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
  return [{ kind: 'exit', text: joinText([text, ...moreOfKind(others)], ' '), advice, paths: [] }];
}

function compareEnds(expectation: Expectation, run: RunRecord, period: Period): Lack {
  const { ended, isFinished, known } = expectation;
  const findings = exitFinding(unexpectedEnds(expectation, run), messages.exitAdvice);
  const progress = run.state.ends.filter(({ restart }) => restart === null).length;
  if (findings.length === 0 && progress < ended)
    findings.push({ kind: 'exit', text: messages.notEnded, advice: null, paths: [] });
  if (findings.length > 0 || !isFinished) return { findings, progress };
  const writes = [...requiredWrites(expectation)];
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
  return { findings, progress };
}

type Counted = ExpectedHolding & { readonly key: string; readonly found: number };

interface Missing {
  readonly holding: Counted;
  readonly path: string;
}

function compareHoldings(expectation: Expectation, run: RunRecord, period: Period): Lack {
  const { holdings, known, needsWatch, trial } = expectation;
  // An unused watch does not replace a sibling. A path with a sequence number can have another role in each run.
  const unused = [...new Set(trial.unusedWatches)]
    .filter((path) => withoutIds(path) === path)
    .flatMap((path) => run.state.present.get(siblingsKey('data', path))?.filter((it) => it === path) ?? [])
    .map((path) => siblingsKey('data', path));
  const matches = samplesOf(run, period).map(({ counts, spare }) => {
    const all = new Map(counts);
    for (const [key, count] of spare) all.set(key, count + (all.get(key) ?? 0));
    for (const key of unused) all.set(key, Math.max(0, (all.get(key) ?? 0) - 1));
    return matchCounts(holdings, all, known);
  });
  const counted = [...holdings].map(([key, holding]): Counted => {
    const counts = matches.map((match) => match.get(key) ?? 0);
    const found = counts.length === 0 ? 0 : holding.isSteady ? Math.min(...counts) : Math.max(...counts);
    return { ...holding, key, found };
  });
  const missing = counted
    .filter(({ found, count }) => found < count)
    .flatMap((holding) =>
      missingPaths(
        pathsBefore(holding, run, trial.unusedWatches),
        run.state.present.get(holding.key) ?? [],
      ).map((path) => {
        const { kind, watch } = holding;
        const group = texts[watch === null || needsWatch(watch, path) ? kind : 'idleWatch'];
        return { holding, group, path: group.kind === 'candidate' ? parentPath(path) : path };
      }),
    );
  const findings = textGroups.flatMap((group) =>
    splitByAcceptance(
      missing.filter((it) => it.group === group),
      period,
    ).map((items) => holdingFinding(group, items, run)),
  );
  return { findings, progress: sum([...(matches.at(-1)?.values() ?? [])]) };
}

function holdingFinding(
  { kind, missing: describe, advice }: Texts,
  missing: readonly Missing[],
  run: RunRecord,
): TestFinding {
  const lacking = [...new Set(missing.map(({ holding }) => holding))];
  const expected = sum(lacking.map(({ count }) => count));
  const found = sum(lacking.map((it) => it.found));
  const paths = pathsOf(missing);
  const count = Math.min(expected - found, missing.length);
  const list = shortList(paths.map(shortPath));
  const text = describe({
    count,
    paths: paths.length > count ? messages.someOf({ count, paths: list }) : list,
    found,
    expected,
  });
  const [otherKind] = missing.slice(0, 1).flatMap((it) => otherKindText(it, run));
  if (otherKind !== undefined)
    return {
      kind,
      text: joinText([text, otherKind], ' '),
      advice: kind === 'watcher' ? messages.watchKindAdvice : advice,
      paths,
    };
  return {
    kind,
    text,
    advice: isConnected(run) || kind === 'idleWatch' ? advice : messages.noSessionAdvice,
    paths,
  };
}

/** Names both kinds if the application watches the path in another way. */
function otherKindText({ holding: { watch }, path }: Missing, { state }: RunRecord): readonly DisplayText[] {
  const other = watchKinds.find(
    (it) => it !== watch && state.present.get(siblingsKey(it, path))?.includes(path),
  );
  return watch === null || other === undefined
    ? []
    : [
        messages.otherWatchKind({
          path: shortPath(path),
          missing: watchText(watch),
          present: watchText(other),
        }),
      ];
}

/** Prefers the paths of the round, which have its ports and ids. If it never had that many, returns those of the control. */
function pathsBefore(
  { key, paths, watch }: Counted,
  run: RunRecord,
  unused: readonly string[],
): readonly string[] {
  const own = run.holdings.get(key)?.paths.filter((path) => watch !== 'data' || !unused.includes(path)) ?? [];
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

function compareActivities({ activities, known }: Expectation, run: RunRecord, period: Period): Shortages {
  const longestMs = longestPeriodMs({ activities });
  const active = new Map<string, number>();
  for (const [key, { occurrences, bySession }] of activities.size === 0 ? [] : run.activities) {
    const pauseMs = pauseAllowedMs(activities.get(key)?.periodMs ?? longestMs);
    const continues = (times: readonly number[]) =>
      (times.at(-period.occurrences) ?? 0) >= run.state.disturbedAtMs &&
      period.toMs - (times.at(-1) ?? 0) <= pauseMs;
    if (continues(occurrences))
      active.set(key, Math.max(1, [...bySession.values()].filter(continues).length));
  }
  const matched = matchCounts(activities, active, known);
  const counted = [...activities].map(([key, activity]) => ({
    ...activity,
    key,
    found: matched.get(key) ?? 0,
  }));
  const lacking = counted
    .filter(({ found, count }) => found < count)
    .map((loop) => ({ ...loop, failing: failedLoop(loop, run, { ...period, known }) }));
  const failing = lacking.flatMap((it) => it.failing ?? []);
  const stopped = lacking
    .filter((it) => it.failing === null)
    .map(({ found, count: expected, ...activity }) => {
      const { path, text: request } = namedRequest(activity);
      return { path, text: found === 0 ? request : messages.fewerSessions({ request, found, expected }) };
    });
  const stoppedFinding = (group: readonly (typeof stopped)[number][]): TestFinding => ({
    kind: 'activity',
    text: messages.stopped({ count: group.length, requests: shortList(group.map(({ text }) => text)) }),
    advice: isConnected(run) ? messages.stoppedAdvice : messages.noSessionAdvice,
    paths: pathsOf(group),
  });
  return {
    findings: [
      ...splitByAcceptance(failing, period).map((group) => failureFinding('activity', group, run)),
      ...splitByAcceptance(stopped, period).map(stoppedFinding),
    ],
    progress: sum([...matched.values()]),
    loops: counted.filter(({ found }) => found > 0),
  };
}

const isConnected = ({ samples }: RunRecord): boolean => (samples.at(-1)?.connected ?? 0) > 0;
