/**
 * Fast path for systems that report their write order, for example as zxids: each read only needs a position
 * between two writes. The order is verified against all responses and real time. If that fails, the caller
 * falls back to the search.
 */
import type { Operation } from '../history-operations.ts';
import { impossible } from '../models/model.ts';
import { isReturn, operationOf, type Problem } from './problem.ts';

/** Returns a write's position in the reported order, or null if it is unknown. */
export type PlaceOf = (operation: Operation) => number | null;

/** `states[n]` is the state after the first n writes. */
interface Order {
  readonly positions: ReadonlyMap<number, number>;
  readonly states: readonly number[];
}

/** False is inconclusive: another order may be valid. */
export function isProvedBy(
  problem: Problem,
  { operations, placeOf }: { readonly operations: readonly Operation[]; readonly placeOf: PlaceOf },
): boolean {
  const order = orderOf(problem, operations, placeOf);
  return order !== null && agreesWithTime(problem, order);
}

function orderOf(problem: Problem, operations: readonly Operation[], placeOf: PlaceOf): Order | null {
  const { automaton, optional } = problem;
  const placed: { readonly write: number; readonly place: number }[] = [];
  const unseen = new Set<number>();
  for (const [write, operation] of operations.entries()) {
    if (automaton.traits[write]?.reads) continue;
    const place = placeOf(operation);
    if (place !== null) placed.push({ write, place });
    else if (optional[write]) unseen.add(write);
    else return null;
  }
  placed.sort((a, b) => a.place - b.place);
  const positions = new Map<number, number>();
  const states = [automaton.initial];
  const take = (write: number, state: number): void => {
    positions.set(write, positions.size);
    states.push(state);
  };
  for (const { write } of placed) {
    const before = states.at(-1) as number;
    // An unobserved write with an unknown outcome may have taken effect in between.
    const hidden =
      automaton.step(before, write) !== impossible
        ? undefined
        : [...unseen].find((one) => {
            const between = automaton.step(before, one);
            return between !== impossible && automaton.step(between, write) !== impossible;
          });
    if (hidden !== undefined) {
      take(hidden, automaton.step(before, hidden));
      unseen.delete(hidden);
    }
    const next = automaton.step(states.at(-1) as number, write);
    if (next === impossible) return null;
    take(write, next);
  }
  return { positions, states };
}

/**
 * `floor` is the number of writes that must precede any operation called from now on. Each read takes the
 * earliest matching state, which constrains later operations least.
 */
function agreesWithTime({ automaton, events }: Problem, { positions, states }: Order): boolean {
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
