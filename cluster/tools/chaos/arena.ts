/** The ensemble and reporting callbacks shared by all faults in a chaos run. */
import type { MemberView } from '../../api/ensemble.ts';
import type { Supervisor } from '../../app/supervisor.ts';
import { assert } from '../../base/assert.ts';
import type { SeededRandom } from '../../base/seeded-random.ts';
import type { FaultBudget } from './budget.ts';

export interface Arena {
  readonly supervisor: Supervisor;
  readonly members: readonly number[];
  readonly budget: FaultBudget;
  readonly tell: (line: string) => void;
  /** Reports a problem that no injected fault explains. This fails the run. */
  readonly complain: (what: string) => void;
  readonly healed: (how: 'unharmed' | 'repaired' | 'refusedAndReplaced') => void;
}

/** The targets of one fault injection, and its independent random stream. */
export interface Strike {
  readonly victims: readonly number[];
  readonly random: SeededRandom;
}

export function memberOf(arena: Arena, id: number): MemberView {
  const member = arena.supervisor.view().members.find((one) => one.id === id);
  assert(member !== undefined, 'no such member', { id });
  return member;
}
