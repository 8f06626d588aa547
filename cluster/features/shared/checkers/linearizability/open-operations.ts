/** The open operations, shared by all configurations: required ones by slot, optional ones by class. */
import type { OpenSlots } from './antichain.ts';
import { type Bits, withBit, withoutBit } from './configuration.ts';
import type { Lookahead } from './lookahead.ts';
import type { Problem } from './problem.ts';

export interface OpenState extends OpenSlots {
  /** Slots of required blind writes. */
  readonly blind: Bits;
  /** Maps a slot to its operation. */
  readonly operationAt: ReadonlyMap<number, number>;
  /** Operations per equivalence class, in invocation order. */
  readonly optional: ReadonlyMap<number, readonly number[]>;
}

export class OpenOperations {
  readonly #problem: Problem;
  readonly #lookahead: Lookahead;
  #state: OpenState;

  constructor(problem: Problem, lookahead: Lookahead) {
    this.#problem = problem;
    this.#lookahead = lookahead;
    const none = Array.from({ length: Math.ceil(lookahead.slots / 32) }, () => 0);
    this.#state = { reads: none, updates: none, blind: none, operationAt: new Map(), optional: new Map() };
  }

  get state(): OpenState {
    return this.#state;
  }

  restore(state: OpenState): void {
    this.#state = state;
  }

  called(operation: number, at: number): void {
    const traits = this.#problem.automaton.traits[operation];
    if (traits === undefined) return;
    if (this.#problem.optional[operation]) {
      if (traits.readOnly || !this.#lookahead.isObservable(operation, at)) return;
      const optional = new Map(this.#state.optional);
      optional.set(traits.classId, [...(optional.get(traits.classId) ?? []), operation]);
      this.#state = { ...this.#state, optional };
      return;
    }
    const slot = this.#lookahead.slotOf[operation] as number;
    const { reads, updates, blind, operationAt } = this.#state;
    this.#state = {
      ...this.#state,
      reads: traits.readOnly ? withBit(reads, slot) : reads,
      updates: traits.readOnly ? updates : withBit(updates, slot),
      blind: traits.blind ? withBit(blind, slot) : blind,
      operationAt: new Map(operationAt).set(slot, operation),
    };
  }

  returned(operation: number): void {
    const slot = this.#lookahead.slotOf[operation] as number;
    const operationAt = new Map(this.#state.operationAt);
    operationAt.delete(slot);
    const { reads, updates, blind, optional } = this.#state;
    this.#state = {
      reads: withoutBit(reads, slot),
      updates: withoutBit(updates, slot),
      blind: withoutBit(blind, slot),
      operationAt,
      optional,
    };
  }

  /** Removes and returns the classes whose effect cannot be observed from event `at` on. */
  retire(at: number): readonly number[] {
    const retired: number[] = [];
    for (const [classId, operations] of this.#state.optional)
      if (!this.#lookahead.isObservable(operations[0] as number, at)) retired.push(classId);
    if (retired.length > 0) {
      const optional = new Map(this.#state.optional);
      for (const classId of retired) optional.delete(classId);
      this.#state = { ...this.#state, optional };
    }
    return retired;
  }
}
