/** Test oracle: checks linearizability by trying every order. Practical for up to 8 operations. */
import { impossible } from '../../models/model.ts';
import { isReturn, operationOf, type Problem } from '../problem.ts';

export function isLinearizableByDefinition(problem: Problem): boolean {
  const { automaton, events, optional, initials } = problem;
  const count = automaton.traits.length;
  const calledAt = new Array<number>(count).fill(0);
  const returnedAt = new Array<number>(count).fill(Number.POSITIVE_INFINITY);
  for (const [at, event] of events.entries())
    (isReturn(event) ? returnedAt : calledAt)[operationOf(event)] = at;
  const canLinearize = (state: number, remaining: readonly number[]): boolean => {
    if (remaining.every((operation) => optional[operation])) return true;
    return remaining.some((operation) => {
      const others = remaining.filter((other) => other !== operation);
      // Real-time order: an operation cannot precede one that returned before it was called.
      if (others.some((other) => (returnedAt[other] as number) < (calledAt[operation] as number)))
        return false;
      const next = automaton.step(state, operation);
      return next !== impossible && canLinearize(next, others);
    });
  };
  const all = [...automaton.traits.keys()];
  return initials.some((state) => canLinearize(state, all));
}
