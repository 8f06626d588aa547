/**
 * Fast path for systems that report their write order, for example as zxids: each read only needs a position
 * between two writes. The order is verified against all responses and real time. If that fails, the caller
 * falls back to the search.
 */
import type { Operation } from '../history-operations.ts';
import { impossible } from '../models/model.ts';
import { isReturn, operationOf, type Problem } from './problem.ts';

/** Returns a write's position in the reported order, or null if it is unknown. */
export type WritePosition = (operation: Operation) => number | null;

/** `states[n]` is the state after the first n writes. */
interface Order {
  readonly positions: ReadonlyMap<number, number>;
  readonly states: readonly number[];
}

/** False is inconclusive: another order may be valid. */
export function isValidWriteOrder(
  problem: Problem,
  { operations, placeOf }: { readonly operations: readonly Operation[]; readonly placeOf: WritePosition },
): boolean {
  const order = replayWrites(problem, operations, placeOf);
  return order !== null && respectsRealTime(problem, order);
}

function replayWrites(
  problem: Problem,
  operations: readonly Operation[],
  placeOf: WritePosition,
): Order | null {
  const { automaton, optional } = problem;
  const ordered: { readonly write: number; readonly position: number }[] = [];
  const unseen = new Set<number>();
  for (const [write, operation] of operations.entries()) {
    if (automaton.traits[write]?.readOnly) continue;
    const position = placeOf(operation);
    if (position !== null) ordered.push({ write, position });
    else if (optional[write]) unseen.add(write);
    else return null;
  }
  ordered.sort((a, b) => a.position - b.position);
  const positions = new Map<number, number>();
  const states = [automaton.initial];
  const append = (write: number, state: number): void => {
    positions.set(write, positions.size);
    states.push(state);
  };
  for (const { write } of ordered) {
    const before = states.at(-1) as number;
    // An unobserved write with an unknown outcome may have taken effect in between.
    const hidden =
      automaton.step(before, write) !== impossible
        ? undefined
        : [...unseen].find((candidate) => {
            const between = automaton.step(before, candidate);
            return between !== impossible && automaton.step(between, write) !== impossible;
          });
    if (hidden !== undefined) {
      append(hidden, automaton.step(before, hidden));
      unseen.delete(hidden);
    }
    const next = automaton.step(states.at(-1) as number, write);
    if (next === impossible) return null;
    append(write, next);
  }
  return { positions, states };
}

/**
 * `floor` is the number of writes that must precede any operation called from now on. Each read takes the
 * earliest matching state, which constrains later operations least.
 */
function respectsRealTime({ automaton, events }: Problem, { positions, states }: Order): boolean {
  const floors = new Map<number, number>();
  let floor = 0;
  for (const event of events) {
    const operation = operationOf(event);
    const position = positions.get(operation);
    if (!isReturn(event)) {
      if (position !== undefined && position < floor) return false;
      floors.set(operation, floor);
    } else if (position !== undefined) floor = Math.max(floor, position + 1);
    else {
      let seen = floors.get(operation) ?? 0;
      while (seen < states.length && automaton.step(states[seen] as number, operation) === impossible)
        seen += 1;
      if (seen === states.length) return false;
      floor = Math.max(floor, seen);
    }
  }
  return true;
}
