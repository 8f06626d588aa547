/** The ensemble and reporting callbacks shared by all faults in a chaos run. */
import type { MemberView } from '#api/ensemble/ensemble.ts';
import type { Supervisor } from '#app/supervisor.ts';
import { assert } from '#base/assert.ts';
import type { SeededRandom } from '#base/seeded-random.ts';
import type { FaultBudget } from './budget.ts';

export interface ChaosContext {
  readonly supervisor: Supervisor;
  readonly members: readonly number[];
  readonly budget: FaultBudget;
  readonly log: (line: string) => void;
  /** Reports a problem that no injected fault explains. This fails the run. */
  readonly reportProblem: (message: string) => void;
  readonly recordDamage: (outcome: 'unharmed' | 'repaired' | 'refusedAndReplaced') => void;
}

/** The targets of one fault injection, and its independent random stream. */
export interface Injection {
  readonly victims: readonly number[];
  readonly random: SeededRandom;
}

export function memberOf(context: ChaosContext, id: number): MemberView {
  const member = context.supervisor.view().members.find((candidate) => candidate.id === id);
  assert(member !== undefined, 'no such member', { id });
  return member;
}
