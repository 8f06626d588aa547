/** Builds a small, readable counterexample for a history that is not linearizable. */

import type { DisplayText } from '../../base/i18n/message.ts';
import { checkMessages } from '../../base/i18n/messages/check.en.ts';
import type { Operation } from '../history-operations.ts';
import type { Automaton } from '../models/model.ts';
import type { Problem } from './problem.ts';
import type { Stuck } from './search.ts';
import { culpritOf, type SmallFailure, shrink } from './shrink.ts';
import { orderOf } from './trail.ts';
import { prefixOf } from './window.ts';

export interface Failure {
  readonly key: string | null;
  readonly summary: DisplayText;
  /** Operations that suffice to show the violation, in invocation order. */
  readonly window: readonly ShownOperation[];
  /** The longest partial linearization found, as indexes into `window`. */
  readonly order: readonly number[];
  /** Possible states at the start of the window and at the violation. Empty if there are too many. */
  readonly statesBefore: readonly string[];
  readonly statesAtFailure: readonly string[];
}

export interface ShownOperation {
  readonly process: string;
  readonly text: string;
  readonly place: string;
  /** Event indexes. `returnedAt` is null if the operation is still open at the violation. */
  readonly calledAt: number;
  readonly returnedAt: number | null;
  readonly calledMs: number | null;
  readonly returnedMs: number | null;
  /** The history stops being linearizable when this operation returns. */
  readonly isCulprit: boolean;
}

/** Limits for the report and for its one-line summary. */
const statesListed = 24;
const statesNamed = 6;

interface Failed {
  readonly key: string | null;
  readonly operations: readonly Operation[];
  readonly problem: Problem;
  readonly finding: Stuck;
  readonly isOver: () => boolean;
}

export function describeFailure({ key, operations, problem, finding, isOver }: Failed): Failure {
  const small = shrink(problem, finding, isOver) ?? asItIs(problem, finding);
  const { automaton, initials } = small.window.problem;
  const byCall = [...small.window.operations.keys()].sort(
    (a, b) => calledAt(operations, small, a) - calledAt(operations, small, b),
  );
  const positionOf = new Map(byCall.map((operation, at) => [operation, at]));
  const order = orderOf(small.finding.furthest?.trail ?? null, (at) => automaton.traits[at]?.blind ?? false);
  const statesAtFailure = statesOf(
    automaton,
    small.finding.before.map(({ state }) => state),
  );
  const window = byCall.map((at) => shownOf(operations, small, at));
  const culprit = window.find(({ isCulprit }) => isCulprit);
  const details = { operation: culprit?.text, process: culprit?.process, location: culprit?.place, states: describeStates(statesAtFailure) };
  return {
    key,
    summary: key === null ? checkMessages.notLinearizable(details) : checkMessages.keyNotLinearizable({ ...details, key }),
    window,
    order: order.flatMap((at) => positionOf.get(at) ?? []),
    statesBefore: statesOf(automaton, initials),
    statesAtFailure,
  };
}

/** Fallback when shrinking runs out of time. */
function asItIs(problem: Problem, finding: Stuck): SmallFailure {
  const window = prefixOf(problem, problem.events.length - 1);
  return { window, finding: { ...finding, before: [], furthest: null }, culprit: culpritOf(window) };
}

const originalOf = (operations: readonly Operation[], { window }: SmallFailure, at: number): Operation =>
  operations[window.operations[at] as number] as Operation;

const calledAt = (operations: readonly Operation[], small: SmallFailure, at: number): number =>
  originalOf(operations, small, at).calledAt;

function shownOf(operations: readonly Operation[], small: SmallFailure, at: number): ShownOperation {
  const original = originalOf(operations, small, at);
  const isOpen = small.window.problem.optional[at] ?? false;
  return {
    process: original.process,
    text: small.window.problem.automaton.describe(at),
    place: original.place,
    calledAt: original.calledAt,
    returnedAt: isOpen ? null : original.returnedAt,
    calledMs: original.calledMs,
    returnedMs: isOpen ? null : original.returnedMs,
    isCulprit: at === small.culprit,
  };
}

function statesOf(automaton: Automaton, states: readonly number[]): readonly string[] {
  return [...new Set(states)].slice(0, statesListed).map((state) => automaton.describeState(state));
}

function describeStates(states: readonly string[]): DisplayText {
  if (states.length === 0) return checkMessages.tooManyStates;
  return checkMessages.possibleStates({ states: states.slice(0, statesNamed).join(', ') });
}
