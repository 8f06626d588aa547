/**
 * Precomputed facts for pruning the search: until which event each state is required or can be produced, and
 * until which event each operation's effect can be observed.
 */
import { anyState } from '../models/model.ts';
import { isReturn, operationOf, type Problem } from './problem.ts';

const never = -1;

export class Lookahead {
  /** The bit index of each required operation while it is open. Slots are reused after a return. */
  readonly slotOf: readonly number[];
  readonly slots: number;
  readonly #observableUntil: Float64Array;
  readonly #lastObserverCall = new Map<number, number>();
  readonly #lastProducerCall = new Map<number, number>();
  readonly #problem: Problem;

  constructor(problem: Problem) {
    this.#problem = problem;
    const { slotOf, slots } = assignSlots(problem);
    this.slotOf = slotOf;
    this.slots = slots;
    this.#observableUntil = computeObservableUntil(problem);
    this.#findObservers();
    this.#findProducers();
  }

  /** Whether an operation that is open at event `at` or called later could observe the effect. */
  isObservable(operation: number, at: number): boolean {
    return (this.#observableUntil[operation] ?? never) >= at;
  }

  /** Whether a required operation called after event `at` needs exactly this state. */
  isNeededAfter(state: number, at: number): boolean {
    return (this.#lastObserverCall.get(state) ?? never) > at;
  }

  /** Whether an operation called after event `at` may produce this state. Valid only for required states. */
  isProducedAfter(state: number, at: number): boolean {
    return (this.#lastProducerCall.get(state) ?? never) > at;
  }

  #findObservers(): void {
    const { automaton, events, optional } = this.#problem;
    for (const [at, event] of events.entries()) {
      if (isReturn(event) || optional[event]) continue;
      const requires = automaton.traits[event]?.requires ?? anyState;
      if (requires !== anyState) this.#lastObserverCall.set(requires, at);
    }
  }

  #findProducers(): void {
    const { automaton, events } = this.#problem;
    for (const [at, event] of events.entries()) {
      if (isReturn(event)) continue;
      const traits = automaton.traits[event];
      if (traits === undefined || traits.readOnly) continue;
      if (traits.produces !== anyState) this.#lastProducerCall.set(traits.produces, at);
      else this.#addPossibleProducer(event, at);
    }
  }

  #addPossibleProducer(operation: number, at: number): void {
    for (const state of this.#lastObserverCall.keys())
      if (this.#problem.automaton.mayProduce(operation, state)) this.#lastProducerCall.set(state, at);
  }
}

function assignSlots({ events, optional }: Problem): { slotOf: readonly number[]; slots: number } {
  const slotOf: number[] = [];
  const free: number[] = [];
  let slots = 0;
  for (const event of events) {
    const operation = operationOf(event);
    if (optional[operation]) continue;
    if (isReturn(event)) free.push(slotOf[operation] as number);
    else {
      slotOf[operation] = free.pop() ?? slots;
      slots = Math.max(slots, (slotOf[operation] as number) + 1);
    }
  }
  return { slotOf, slots };
}

/**
 * For each operation, the last event at which its effect can be observed: by an operation that requires the
 * resulting state, or by any non-blind operation with an unspecified precondition. An optional observer
 * counts while its own effect is observable, so this iterates to a fixed point.
 */
function computeObservableUntil({ automaton, events, optional }: Problem): Float64Array {
  const { traits } = automaton;
  const until = new Float64Array(traits.length).fill(never);
  const byState = new Map<number, number>();
  let byAny = never;
  const observe = (operation: number, at: number): void => {
    const { requires, blind } = traits[operation] as (typeof traits)[number];
    if (blind) return;
    if (requires === anyState) byAny = Math.max(byAny, at);
    else byState.set(requires, Math.max(byState.get(requires) ?? never, at));
  };
  for (const [at, event] of events.entries()) if (isReturn(event)) observe(operationOf(event), at);
  const optionals = traits.flatMap((trait, operation) =>
    optional[operation] && !trait.readOnly ? [operation] : [],
  );
  for (let changed = true; changed; ) {
    changed = false;
    for (const [operation, { produces }] of traits.entries()) {
      const found =
        produces === anyState ? Number.POSITIVE_INFINITY : Math.max(byAny, byState.get(produces) ?? never);
      if (found > (until[operation] as number)) {
        until[operation] = found;
        changed = true;
      }
    }
    if (changed) for (const operation of optionals) observe(operation, until[operation] as number);
  }
  return until;
}
