/**
 * Extracts windows of a history. A window allows every behaviour of the events before it, so a
 * non-linearizable window proves that the full history is not linearizable.
 */
import { type Automaton, anyState, impossible } from '../models/model.ts';
import { isReturn, operationOf, type Problem } from './problem.ts';

/** Represents all states that no operation in the window specifically requires. */
const otherState = 2 ** 30;

export interface Window {
  /** Maps the window's operation numbers to those of the full history. */
  readonly operations: readonly number[];
  readonly problem: Problem;
}

/** `end` is inclusive. Operations that are still open there become optional. */
export function prefixOf(full: Problem, end: number): Window {
  return sliceHistory(full, { start: 0, end, initials: full.initials });
}

/** Starts at a quiescent point, in one of `states`. */
export function windowFromStates(
  full: Problem,
  range: { readonly start: number; readonly end: number; readonly states: readonly number[] },
): Window {
  return sliceHistory(full, { start: range.start, end: range.end, initials: range.states });
}

/** Starts in an arbitrary state. Returns null if an update has no single resulting state. */
export function windowFromAnyState(
  full: Problem,
  range: { readonly start: number; readonly end: number },
): Window | null {
  const { traits } = full.automaton;
  const { operations, problem } = sliceHistory(full, { ...range, initials: [] });
  const chosen = operations.map((operation) => traits[operation] as (typeof traits)[number]);
  if (chosen.some(({ readOnly, produces }) => !readOnly && produces === anyState)) return null;
  const needed = chosen.map(({ requires }) => requires).filter((state) => state !== anyState);
  const initials = [...new Set(needed), otherState];
  return { operations, problem: { ...problem, automaton: withOtherState(problem.automaton), initials } };
}

export function filterWindow({ operations, problem }: Window, keep: (operation: number) => boolean): Window {
  const retained = [...operations.keys()].filter(keep);
  const newIndexes = new Map(retained.map((operation, at) => [operation, at]));
  const events = problem.events.flatMap((event) => {
    const at = newIndexes.get(operationOf(event));
    return at === undefined ? [] : [isReturn(event) ? ~at : at];
  });
  return {
    operations: retained.map((operation) => operations[operation] as number),
    problem: {
      automaton: restrict(problem.automaton, retained),
      optional: retained.map((operation) => problem.optional[operation] ?? false),
      events,
      initials: problem.initials,
    },
  };
}

interface WindowRange {
  readonly start: number;
  readonly end: number;
  readonly initials: readonly number[];
}

function sliceHistory(full: Problem, { start, end, initials }: WindowRange): Window {
  const { automaton, events } = full;
  const before = new Set<number>();
  const called = new Set<number>();
  const inside: number[] = [];
  const returned = new Set<number>();
  for (const [at, event] of events.entries()) {
    if (at > end) break;
    const operation = operationOf(event);
    if (at < start) {
      if (isReturn(event)) before.delete(operation);
      else before.add(operation);
      continue;
    }
    if (isReturn(event) && before.has(operation)) continue;
    inside.push(event);
    if (isReturn(event)) returned.add(operation);
    else called.add(operation);
  }
  const isUpdate = (operation: number): boolean => automaton.traits[operation]?.readOnly === false;
  const chosen = [
    ...[...before].filter(isUpdate),
    ...[...called].filter((operation) => returned.has(operation) || isUpdate(operation)),
  ];
  const newIndexes = new Map(chosen.map((operation, at) => [operation, at]));
  const numbered = inside.flatMap((event) => {
    const at = newIndexes.get(operationOf(event));
    return at === undefined ? [] : [isReturn(event) ? ~at : at];
  });
  const earlier = chosen.flatMap((operation, at) => (before.has(operation) ? [at] : []));
  return {
    operations: chosen,
    problem: {
      automaton: restrict(automaton, chosen),
      optional: chosen.map((operation) => !returned.has(operation)),
      events: [...earlier, ...numbered],
      initials,
    },
  };
}

function restrict(automaton: Automaton, operations: readonly number[]): Automaton {
  const original = (at: number): number => operations[at] as number;
  return {
    ...automaton,
    traits: operations.map((operation) => automaton.traits[operation] as Automaton['traits'][number]),
    step: (state, at) => automaton.step(state, original(at)),
    mayProduce: (at, state) => automaton.mayProduce(original(at), state),
    distance: (state, at) => automaton.distance(state, original(at)),
    describe: (at) => automaton.describe(original(at)),
  };
}

function withOtherState(automaton: Automaton): Automaton {
  return {
    ...automaton,
    step(state, operation) {
      if (state !== otherState) return automaton.step(state, operation);
      const { requires, produces, readOnly } = automaton.traits[operation] as Automaton['traits'][number];
      if (requires !== anyState) return impossible;
      return readOnly ? otherState : produces;
    },
    distance: (state, operation) => (state === otherState ? 1 : automaton.distance(state, operation)),
    describeState: (state) => (state === otherState ? 'anything else' : automaton.describeState(state)),
  };
}
