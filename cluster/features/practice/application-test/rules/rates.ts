/**
 * Finds a loop that runs twice after a fault, by the number of its requests. A regular loop shows within two periods
 * that it runs once. An irregular one needs longer, so the round waits until its count decides.
 */

import type { TestFinding } from '#api/faults/application-tests.ts';
import { assert } from '#base/assert.ts';
import { durationText } from '#base/duration-text.ts';
import { parentPath } from '#base/path.ts';
import { generalize } from '#base/path-pattern.ts';
import { isWriteKind } from '#engine/observation/traced-requests.ts';
import { type DisplayText, joinText } from '#i18n/message.ts';
import { applicationTestMessages as messages } from '#i18n/messages/application-test.en.ts';
import { shortList } from '../../client-history/session-text.ts';
import type { Expectation } from './expectation.ts';
import { append, similarKeys } from './keys.ts';
import type { Loop } from './loops.ts';
import { judgeOverlaps, overlapWindowMs } from './overlaps.ts';
import { instancesText, moreOfKind, namedRequest, type Period, pathsOf, sum } from './period.ts';
import { type Activity, occurrenceMs, type RunRecord, type Sent } from './run-record.ts';

/** The count decides after the longer of this time and this number of the loop's longest pauses. */
const decidingWindow = { minMs: 12_000, periods: 4 };
/** An irregular loop is counted until the relative variance of its count is this low, but for at most `windowMaxMs`. */
const precision = { variance: 0.0125, windowMaxMs: 45_000 };
/** From this dispersion on, two loops can have the count of one by chance. */
const randomDispersionMin = 0.4;
/** This lies halfway between one loop and two. */
const doubledRatio = 1.5;
/** Work can move to another session or to a sibling, so a rate counts only if their total has also risen this much. */
const totalRatioMin = 1.2;
/** The number of standard deviations by which a count must differ. */
const deviationsMin = 2.5;
/** A loop without a pause sends as many requests as the load of the machine permits, so only its overlaps are compared. */
const paced = { perSecondMax: 25, pauseMinMs: 450 };
/** A second loop can begin this much later than the first one continues. */
const secondLoopDelayMs = 2_000;

export interface ExtraRequests extends Pick<Loop, 'kind' | 'path'> {
  readonly text: DisplayText;
  readonly sessions: readonly string[];
}

type KeyedLoop = Loop & { readonly key: string };
/** The count of an `undecided` loop fits both one copy and two. */
type Verdict = ExtraRequests | 'once' | 'pending' | 'undecided';

/** How one loop runs in the control. */
interface Pace {
  /** The mean time between two iterations. */
  readonly periodMs: number;
  readonly iterations: number;
  /** The squared coefficient of variation of one iteration: 0 for a timer, and 1 for arrivals at random. */
  readonly dispersion: number;
  readonly isPaced: boolean;
}

export function findExtraRequests(expectation: Expectation, run: RunRecord, { toMs }: Period) {
  const loops = countedLoops(expectation);
  const verdicts = loops.map((loop) => judgeLoop(loop, { expectation, run, toMs }));
  const open = loops.filter((_, index) => verdicts[index] === 'pending' || verdicts[index] === 'undecided');
  const requests = shortList(open.map((loop) => namedRequest(loop).text));
  return {
    extra: verdicts.flatMap((it) => (typeof it === 'string' ? [] : it)),
    notes: open.length === 0 ? [] : [messages.undecidedLoops({ requests })],
    isPending: verdicts.includes('pending'),
  };
}

export const unpacedLoops = (expectation: Expectation): readonly Loop[] =>
  countedLoops(expectation).filter((loop) => !usualRun(loop, expectation).pace.isPaced);

export const randomLoops = (expectation: Expectation): readonly Loop[] =>
  countedLoops(expectation).filter((loop) => {
    const { isPaced, dispersion } = usualRun(loop, expectation).pace;
    return isPaced && dispersion >= randomDispersionMin;
  });

/** Whether the control has too few iterations of an irregular loop to know its rate. */
export const hasImpreciseRate = (expectation: Expectation): boolean =>
  countedLoops(expectation)
    .map((loop) => usualRun(loop, expectation).pace)
    .some(({ isPaced, dispersion, iterations }) => isPaced && dispersion / iterations > precision.variance);

export function extraRequestsFinding(
  [first, ...others]: readonly [ExtraRequests, ...ExtraRequests[]],
  run: RunRecord,
): TestFinding {
  return {
    kind: 'extraRequests',
    text: joinText([first.text, ...instancesText(run, first.sessions), ...moreOfKind(others)], ' '),
    advice: messages.extraRequestsAdvice,
    paths: pathsOf([first, ...others]),
  };
}

/** A client reads again while it waits for a lock, and after a conflict. Its write then shows how often the loop runs. */
function countedLoops({ activities }: Expectation): readonly KeyedLoop[] {
  const written = new Set(
    [...activities.values()].flatMap(({ kind, path }) =>
      isWriteKind(kind) ? [path, parentPath(path)].map(generalize) : [],
    ),
  );
  return [...activities]
    .filter(([, { kind, path }]) => isWriteKind(kind) || !written.has(generalize(path)))
    .map(([key, loop]) => ({ ...loop, key }));
}

/** The requests and the pace of a loop in the control. */
function usualRun(loop: KeyedLoop, { control, observedMs }: Expectation) {
  const activity = control.activities.get(loop.key);
  assert(activity !== undefined, 'a loop has no requests in the control', { key: loop.key });
  const interval = { fromMs: loop.sinceMs, toMs: (control.state.connectedAtMs ?? 0) + observedMs };
  const isInLoop = ({ atMs }: Sent) => atMs >= interval.fromMs && atMs <= interval.toMs;
  const usual = activity.sent.filter(isInLoop);
  const pace = paceOf(loop.count > 1 ? busiest(usual) : usual);
  const isPaced = pace.isPaced && activity.count === activity.sent.length;
  return { ...interval, activity, isInLoop, usual, pace: { ...pace, isPaced } };
}

interface Context {
  readonly expectation: Expectation;
  readonly run: RunRecord;
  readonly toMs: number;
}

function judgeLoop(loop: KeyedLoop, context: Context): Verdict {
  const { expectation, run, toMs } = context;
  const shared = similarKeys(loop.key);
  const isOwn = (key: string) =>
    similarKeys(key, { wasInUse: expectation.known.has(key) }).some((it) => shared.includes(it));
  const own = run.activities.get(loop.key);
  const activities =
    own === undefined ? [...run.activities].flatMap(([key, it]) => (isOwn(key) ? it : [])) : [own];
  const inControl = usualRun(loop, expectation);
  if (inControl.pace.isPaced) return judgeRate(loop, { ...inControl, ...context, activities });
  const judged = judgeOverlaps(inControl, { activities, fromMs: run.state.disturbedAtMs, toMs });
  if (typeof judged === 'string') return judged;
  const { path, text: request } = namedRequest(activities[0] ?? loop);
  const text = messages.overlaps({ request, count: judged.count, duration: durationText(overlapWindowMs) });
  return { kind: loop.kind, path, text, sessions: judged.sessions };
}

function judgeRate(
  loop: Loop,
  context: Context & ReturnType<typeof usualRun> & { readonly activities: readonly Activity[] },
): Verdict {
  const { expectation, run, toMs, activities, isInLoop, usual, pace } = context;
  if (activities.some(({ sent, count }) => count > sent.length)) return 'undecided';
  const requests = activities.flatMap(({ sent }) => sent).sort((a, b) => a.atMs - b.atMs);
  const resumedAtMs = resumptionOf(
    requests.filter(({ atMs }) => atMs >= run.state.disturbedAtMs),
    loop,
  );
  if (resumedAtMs === undefined) return 'once';
  const windowMaxMs = Math.max(
    decidingWindow.minMs,
    decidingWindow.periods * loop.periodMs,
    Math.min((pace.dispersion / precision.variance) * pace.periodMs, precision.windowMaxMs),
  );
  const windowMs = Math.min(toMs - resumedAtMs, windowMaxMs);
  const isInWindow = ({ atMs }: Sent) => atMs > toMs - windowMs;
  const sent = requests.filter(isInWindow);
  const series = [
    { sent, usual },
    ...(loop.count > 1 ? [{ sent: busiest(sent), usual: busiest(usual) }] : []),
  ].map((it) => ({ ...it, ratio: it.sent.length / (rateOf(it.usual) * windowMs) }));
  const iterations = windowMs / pace.periodMs;
  const open = series.filter(({ ratio }) => !excludesSecondLoop(ratio, iterations, pace));
  if (windowMs < windowMaxMs) return open.length === 0 ? 'once' : 'pending';
  const doubled = series.findLast(
    (it) => isDoubled(it.ratio, iterations, pace) && it.sent.length > mostWithin(it.usual, windowMs),
  );
  if (doubled === undefined) return open.length === 0 ? 'once' : 'undecided';
  const family = [...new Set(activities.map(({ siblings }) => siblings))].flatMap(
    (key) => run.activities.get(key)?.sent ?? [],
  );
  const usualFamily = expectation.control.activities.get(loop.siblings)?.sent.filter(isInLoop);
  const usualTotal = rateOf(usualFamily ?? usual) * windowMs;
  if (family.filter(isInWindow).length < totalRatioMin * usualTotal) return 'once';
  const { path, text: request } = namedRequest(activities[0] ?? loop);
  const text = messages.extraRequests({
    request,
    count: doubled.sent.length,
    duration: durationText(windowMs),
    usual: Math.round(doubled.sent.length / doubled.ratio),
  });
  return { kind: loop.kind, path, text, sessions: doubled.sent.map(({ session }) => session) };
}

/** Whether the count is lower than any that two loops would reach in this many iterations. */
function excludesSecondLoop(ratio: number, iterations: number, pace: Pace): boolean {
  const least = 2 * Math.floor(iterations) - Math.min(1, secondLoopDelayMs / pace.periodMs);
  // The rate of the control is an estimate too.
  const variance = pace.dispersion * (2 * iterations + (ratio * iterations) ** 2 / pace.iterations);
  return ratio * iterations < least - deviationsMin * Math.sqrt(variance);
}

function isDoubled(ratio: number, iterations: number, pace: Pace): boolean {
  const deviation = Math.sqrt(pace.dispersion * (1 / pace.iterations + 1 / (ratio * iterations)));
  return ratio > doubledRatio && Math.log(ratio) > deviationsMin * deviation;
}

/** The first request after the last pause that is too long for the loop. */
function resumptionOf(sent: readonly Sent[], { periodMs }: Loop): number | undefined {
  return sent.findLast(
    ({ atMs }, index) => atMs - (sent[index - 1]?.atMs ?? Number.NEGATIVE_INFINITY) > 2 * periodMs,
  )?.atMs;
}

function iterationsOf(sent: readonly Sent[]) {
  const iterations: { readonly atMs: number; size: number }[] = [];
  for (const { atMs } of sent) {
    const last = iterations.at(-1);
    if (last !== undefined && atMs - last.atMs < occurrenceMs) last.size += 1;
    else iterations.push({ atMs, size: 1 });
  }
  return iterations;
}

/** The requests in a millisecond, counted over whole iterations. */
function rateOf(sent: readonly Sent[]): number {
  const iterations = iterationsOf(sent);
  return (
    sum(iterations.slice(0, -1).map(({ size }) => size)) /
    (Number(iterations.at(-1)?.atMs) - Number(iterations[0]?.atMs))
  );
}

function paceOf(sent: readonly Sent[]): Pace {
  const iterations = iterationsOf(sent);
  const pauses = iterations.slice(1).map(({ atMs }, index) => atMs - Number(iterations[index]?.atMs));
  const periodMs = sum(pauses) / pauses.length;
  return {
    periodMs,
    iterations: pauses.length,
    dispersion: dispersionOf(pauses) + dispersionOf(iterations.slice(1, -1).map(({ size }) => size)),
    isPaced:
      pauses.length > 1 && (periodMs >= paced.pauseMinMs || rateOf(sent) * 1_000 <= paced.perSecondMax),
  };
}

function dispersionOf(values: readonly number[]): number {
  const mean = sum(values) / values.length;
  return values.length === 0 ? 0 : sum(values.map((value) => (value / mean - 1) ** 2)) / values.length;
}

/** The requests of the session that has sent the most. */
function busiest(sent: readonly Sent[]): readonly Sent[] {
  const bySession = new Map<string, Sent[]>();
  for (const request of sent) append(bySession, request.session, request);
  return [...bySession.values()].reduce((most, it) => (it.length > most.length ? it : most), []);
}

/** The highest count in any window. A loop that slows down while it is idle can return to that rate after a fault. */
function mostWithin(sent: readonly Sent[], windowMs: number): number {
  let [first, most] = [0, 0];
  for (const [index, { atMs }] of sent.entries()) {
    while (Number(sent[first]?.atMs) <= atMs - windowMs) first += 1;
    most = Math.max(most, index - first + 1);
  }
  return most;
}
