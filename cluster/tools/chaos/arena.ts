/** What faults act on: the ensemble, and a way to tell. */
import type { MemberView } from '../../api/ensemble.ts';
import type { Supervisor } from '../../app/supervisor.ts';
import { assert } from '../../base/assert.ts';
import type { SeededRandom } from '../../base/seeded-random.ts';
import type { FaultBudget } from './budget.ts';

export interface Arena {
  readonly supervisor: Supervisor;
  readonly members: readonly number[];
  readonly budget: FaultBudget;
  /** One line of what happens. */
  readonly tell: (line: string) => void;
  /** Something that no fault explains. */
  readonly complain: (what: string) => void;
  /** What came of damage to a disk, for the report. */
  readonly healed: (how: 'unharmed' | 'repaired' | 'refusedAndReplaced') => void;
}

/** One strike: who is hit, and the randomness that is its own. */
export interface Strike {
  readonly victims: readonly number[];
  readonly random: SeededRandom;
}

export function memberOf(arena: Arena, id: number): MemberView {
  const member = arena.supervisor.view().members.find((one) => one.id === id);
  assert(member !== undefined, 'no such member', { id });
  return member;
}
