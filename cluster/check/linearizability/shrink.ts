/** Shrinks a violation to a small set of operations that is still not linearizable. */
import { anyState } from '../models/model.ts';
import { isReturn, operationOf, type Problem, returnsAfter, returnsBefore } from './problem.ts';
import { type Stuck, search } from './search.ts';
import { prefixOf, reduced, type Window, windowFromAnywhere, windowFromQuiet } from './window.ts';

/** Candidates that cannot be decided at this width are discarded. */
const widthMax = 2_048;
/** Window radii to try, in returns. */
const windowReturns = [1, 2, 4, 8, 16, 32, 64, 128, 256] as const;
/** Limit on attempts to remove operations. */
const attemptsMax = 400;

export interface SmallFailure {
  readonly window: Window;
  readonly finding: Stuck;
  /** The operation whose return, the last in the window, causes the violation. */
  readonly culprit: number;
}

/** Returns null if the violation cannot be reproduced within the time and width limits. */
export function shrink(whole: Problem, stuck: Stuck, isOver: () => boolean): SmallFailure | null {
  const tried = (window: Window | null): SmallFailure | null => {
    if (window === null || isOver()) return null;
    const finding = search(window.problem, { isOver, widthMax, partsToo: false });
    return finding.kind === 'stuck' ? { window, finding, culprit: culpritOf(window) } : null;
  };
  for (const { cut, start, end } of candidates(whole, stuck)) {
    if (tried(cut(start, end)) === null) continue;
    const earliestEnd = firstThat(stuck.event, end, (at) => tried(cut(start, at)) !== null);
    const latestStart = -firstThat(-earliestEnd, -start, (at) => tried(cut(-at, earliestEnd)) !== null);
    const small = tried(cut(latestStart, earliestEnd)) ?? tried(cut(start, end));
    return small === null ? null : withReason(endEarlier(leaveOut(small, tried), tried), isOver);
  }
  return null;
}

interface Candidate {
  readonly cut: (start: number, end: number) => Window | null;
  readonly start: number;
  readonly end: number;
}

/** Windows extend to both sides, because lookahead can stop the search before the violating event. */
function* candidates(whole: Problem, { event, quiet }: Stuck): Iterable<Candidate> {
  const anywhere = (start: number, end: number): Window | null => windowFromAnywhere(whole, { start, end });
  for (const count of windowReturns) {
    const start = returnsBefore(whole.events, event, count);
    yield { cut: anywhere, start, end: returnsAfter(whole.events, event, count) };
  }
  const last = whole.events.length - 1;
  for (const { event: quietEvent, states } of [...quiet].reverse()) {
    const cut = (start: number, end: number): Window | null =>
      start === quietEvent ? windowFromQuiet(whole, { start, end, states }) : null;
    yield { cut, start: quietEvent, end: returnsAfter(whole.events, event, windowReturns.at(-1) ?? 0) };
  }
  yield { cut: (start, end) => (start === 0 ? prefixOf(whole, end) : null), start: 0, end: last };
}

/** Returns the smallest value in [low, high] that satisfies a monotonic predicate, which must hold for `high`. */
function firstThat(low: number, high: number, does: (at: number) => boolean): number {
  let [from, to] = [low, high];
  while (from < to) {
    const middle = Math.floor((from + to) / 2);
    if (does(middle)) to = middle;
    else from = middle + 1;
  }
  return to;
}

/** Repeats the search without lookahead to list all possible states at the violation. */
function withReason(small: SmallFailure, isOver: () => boolean): SmallFailure {
  const finding = search(small.window.problem, { isOver, widthMax, partsToo: false, prune: false });
  if (finding.kind === 'stuck') return { ...small, finding };
  // A search with lookahead stops early, so its states belong to an earlier event.
  return { ...small, finding: { ...small.finding, before: [] } };
}

export function culpritOf({ problem }: Window): number {
  return operationOf(problem.events.findLast(isReturn) ?? 0);
}

/**
 * Delta debugging: tries to remove half of the candidates, then a quarter, and so on. Only reads and
 * unobserved writes are candidates, because removing them cannot introduce a violation.
 */
function leaveOut(found: SmallFailure, tried: (window: Window) => SmallFailure | null): SmallFailure {
  let small = found;
  let attempts = 0;
  for (let share = 2; attempts < attemptsMax; share *= 2) {
    const spare = spareOperations(small.window);
    const size = Math.ceil(spare.length / share);
    if (spare.length === 0) break;
    for (let from = 0; from < spare.length && attempts < attemptsMax; from += size) {
      attempts += 1;
      const out = new Set(spare.slice(from, from + size));
      const smaller = tried(reduced(small.window, (operation) => !out.has(operation)));
      if (smaller === null) continue;
      small = smaller;
      share = 1;
      break;
    }
    if (size === 1 && share !== 1) break;
  }
  return small;
}

/** Truncates at the first violating return, which may be earlier once operations have been removed. */
function endEarlier(found: SmallFailure, tried: (window: Window) => SmallFailure | null): SmallFailure {
  const { operations, problem } = found.window;
  const returns = [...problem.events.keys()].filter((at) => isReturn(problem.events[at] as number));
  const upTo = (nth: number): SmallFailure | null => {
    const shorter = prefixOf(problem, returns[nth] as number);
    const inWhole = shorter.operations.map((operation) => operations[operation] as number);
    return tried({ operations: inWhole, problem: shorter.problem });
  };
  return upTo(firstThat(0, returns.length - 1, (nth) => upTo(nth) !== null)) ?? found;
}

function spareOperations(window: Window): readonly number[] {
  const { problem } = window;
  const culprit = culpritOf(window);
  const { traits } = problem.automaton;
  const needed = new Set(traits.map(({ needs }) => needs));
  const anyMatters = traits.some(({ needs, blind }) => needs === anyState && !blind);
  return [...traits.keys()].filter((operation) => {
    const trait = traits[operation] as (typeof traits)[number];
    if (operation === culprit) return false;
    return trait.reads || (!anyMatters && trait.gives !== anyState && !needed.has(trait.gives));
  });
}
