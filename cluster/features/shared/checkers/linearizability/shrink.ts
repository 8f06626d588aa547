/** Shrinks a violation to a small set of operations that is still not linearizable. */
import { anyState } from '../models/model.ts';
import { isReturn, operationOf, type Problem, returnsAfter, returnsBefore } from './problem.ts';
import { type Stuck, search } from './search.ts';
import { filterWindow, prefixOf, type Window, windowFromAnyState, windowFromStates } from './window.ts';

/** Candidates that cannot be decided at this width are discarded. */
const widthMax = 2_048;
/** Window radii to try, in returns. */
const windowReturns = [1, 2, 4, 8, 16, 32, 64, 128, 256] as const;
/** Limit on attempts to remove operations. */
const attemptsMax = 400;

export interface ShrunkFailure {
  readonly window: Window;
  readonly result: Stuck;
  /** The operation whose return, the last in the window, causes the violation. */
  readonly culprit: number;
}

/** Returns null if the violation cannot be reproduced within the time and width limits. */
export function shrink(full: Problem, stuck: Stuck, isTimedOut: () => boolean): ShrunkFailure | null {
  const reproduce = (window: Window | null): ShrunkFailure | null => {
    if (window === null || isTimedOut()) return null;
    const result = search(window.problem, { isTimedOut, widthMax, tryWindows: false });
    return result.kind === 'stuck' ? { window, result, culprit: culpritOf(window) } : null;
  };
  for (const { cut, start, end } of candidates(full, stuck)) {
    if (reproduce(cut(start, end)) === null) continue;
    const earliestEnd = binarySearch(stuck.event, end, (at) => reproduce(cut(start, at)) !== null);
    const latestStart = -binarySearch(
      -earliestEnd,
      -start,
      (at) => reproduce(cut(-at, earliestEnd)) !== null,
    );
    const shrunk = reproduce(cut(latestStart, earliestEnd)) ?? reproduce(cut(start, end));
    return shrunk === null
      ? null
      : withAllStates(truncateAtViolation(removeOperations(shrunk, reproduce), reproduce), isTimedOut);
  }
  return null;
}

interface Candidate {
  readonly cut: (start: number, end: number) => Window | null;
  readonly start: number;
  readonly end: number;
}

/** Windows extend to both sides, because lookahead can stop the search before the violating event. */
function* candidates(full: Problem, { event, quiescentPoints }: Stuck): Iterable<Candidate> {
  const anywhere = (start: number, end: number): Window | null => windowFromAnyState(full, { start, end });
  for (const count of windowReturns) {
    const start = returnsBefore(full.events, event, count);
    yield { cut: anywhere, start, end: returnsAfter(full.events, event, count) };
  }
  const last = full.events.length - 1;
  for (const { event: pointEvent, states } of [...quiescentPoints].reverse()) {
    const cut = (start: number, end: number): Window | null =>
      start === pointEvent ? windowFromStates(full, { start, end, states }) : null;
    yield { cut, start: pointEvent, end: returnsAfter(full.events, event, windowReturns.at(-1) ?? 0) };
  }
  yield { cut: (start, end) => (start === 0 ? prefixOf(full, end) : null), start: 0, end: last };
}

/** Returns the smallest value in [low, high] that satisfies a monotonic predicate, which must hold for `high`. */
function binarySearch(low: number, high: number, predicate: (at: number) => boolean): number {
  let from = low;
  let to = high;
  while (from < to) {
    const middle = Math.floor((from + to) / 2);
    if (predicate(middle)) to = middle;
    else from = middle + 1;
  }
  return to;
}

/** Repeats the search without lookahead to list all possible states at the violation. */
function withAllStates(shrunk: ShrunkFailure, isTimedOut: () => boolean): ShrunkFailure {
  const result = search(shrunk.window.problem, { isTimedOut, widthMax, tryWindows: false, prune: false });
  if (result.kind === 'stuck') return { ...shrunk, result };
  // A search with lookahead stops early, so its states belong to an earlier event.
  return { ...shrunk, result: { ...shrunk.result, before: [] } };
}

export function culpritOf({ problem }: Window): number {
  return operationOf(problem.events.findLast(isReturn) ?? 0);
}

/**
 * Delta debugging: tries to remove half of the candidates, then a quarter, and so on. Only reads and
 * unobserved writes are candidates, because removing them cannot introduce a violation.
 */
function removeOperations(
  found: ShrunkFailure,
  reproduce: (window: Window) => ShrunkFailure | null,
): ShrunkFailure {
  let shrunk = found;
  let attempts = 0;
  for (let divisor = 2; attempts < attemptsMax; divisor *= 2) {
    const removable = removableOperations(shrunk.window);
    const size = Math.ceil(removable.length / divisor);
    if (removable.length === 0) break;
    for (let from = 0; from < removable.length && attempts < attemptsMax; from += size) {
      attempts += 1;
      const removed = new Set(removable.slice(from, from + size));
      const smaller = reproduce(filterWindow(shrunk.window, (operation) => !removed.has(operation)));
      if (smaller === null) continue;
      shrunk = smaller;
      divisor = 1;
      break;
    }
    if (size === 1 && divisor !== 1) break;
  }
  return shrunk;
}

/** Truncates at the first violating return, which may be earlier once operations have been removed. */
function truncateAtViolation(
  found: ShrunkFailure,
  reproduce: (window: Window) => ShrunkFailure | null,
): ShrunkFailure {
  const { operations, problem } = found.window;
  const returns = [...problem.events.keys()].filter((at) => isReturn(problem.events[at] as number));
  const upTo = (nth: number): ShrunkFailure | null => {
    const shorter = prefixOf(problem, returns[nth] as number);
    const originals = shorter.operations.map((operation) => operations[operation] as number);
    return reproduce({ operations: originals, problem: shorter.problem });
  };
  return upTo(binarySearch(0, returns.length - 1, (nth) => upTo(nth) !== null)) ?? found;
}

function removableOperations(window: Window): readonly number[] {
  const { problem } = window;
  const culprit = culpritOf(window);
  const { traits } = problem.automaton;
  const needed = new Set(traits.map(({ requires }) => requires));
  const hasGeneralObserver = traits.some(({ requires, blind }) => requires === anyState && !blind);
  return [...traits.keys()].filter((operation) => {
    const trait = traits[operation] as (typeof traits)[number];
    if (operation === culprit) return false;
    return (
      trait.readOnly || (!hasGeneralObserver && trait.produces !== anyState && !needed.has(trait.produces))
    );
  });
}
