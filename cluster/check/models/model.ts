/**
 * A model is the sequential specification that a history is checked against. It is compiled per key to an
 * automaton whose states and operations are small integers.
 */
import { assert } from '../../base/assert.ts';
import { ok, type Result } from '../../base/result.ts';
import type { Value } from '../history.ts';
import type { Operation } from '../history-operations.ts';

/** Returned by `step` if the operation cannot occur in the given state. */
export const impossible = -1;

/** Used in `Traits` when no single state applies. */
export const anyState = -1;

/** Properties of an operation that hold in every state. The search uses them for pruning. */
export interface Traits {
  readonly reads: boolean;
  /** A blind write is possible in every state and always results in `produces`. */
  readonly blind: boolean;
  /** The only state in which the operation is possible, or `anyState`. */
  readonly needs: number;
  /** The only state it can result in, or `anyState`. */
  readonly gives: number;
  /** Operations in the same equivalence class differ only in their timing. */
  readonly sort: number;
}

/** The state machine for one key. Operations are identified by their index in the input. */
export interface Automaton {
  readonly initial: number;
  readonly traits: readonly Traits[];
  /** The state after the operation, or `impossible`. */
  step(state: number, operation: number): number;
  mayGive(operation: number, state: number): boolean;
  /** Search heuristic: the estimated number of updates until the operation is possible. */
  distance(state: number, operation: number): number;
  describeState(state: number): string;
  describe(operation: number): string;
}

export interface Model {
  readonly name: ModelName;
  /** False if the operation can be ignored, such as a read without a response. Fails if it is unsupported. */
  accepts(operation: Operation): Result<boolean, string>;
  /** All operations must have the same key and pass `accepts`. */
  compile(operations: readonly Operation[], initial: Value): Automaton;
}

export type ModelName = 'register' | 'kv' | 'znode';

/** `toAction` returns null for operations that can be ignored. */
export function modelOf<Action>(parts: {
  readonly name: ModelName;
  readonly understand: (operation: Operation) => Result<Action | null, string>;
  readonly compile: (actions: readonly Action[], initial: Value) => Automaton;
}): Model {
  return {
    name: parts.name,
    accepts(operation) {
      const understood = parts.understand(operation);
      return understood.ok ? ok(understood.value !== null) : understood;
    },
    compile(operations, initial) {
      const actions = operations.map((operation) => {
        const understood = parts.understand(operation);
        assert(understood.ok && understood.value !== null, 'compiled an operation that was not accepted');
        return understood.value;
      });
      return parts.compile(actions, initial);
    },
  };
}

/** Assigns consecutive ids to items, identified by their canonical text. */
export class Interner<Item> {
  readonly items: Item[] = [];
  readonly #numbers = new Map<string, number>();

  numberOf(text: string, item: Item): number {
    const known = this.#numbers.get(text);
    if (known !== undefined) return known;
    this.#numbers.set(text, this.items.length);
    this.items.push(item);
    return this.items.length - 1;
  }
}
