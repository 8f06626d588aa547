/** Who should lead when the leader has to hand over. */
import type { MemberView } from '../../api/ensemble.ts';
import { suffersFrom } from '../../api/runbook.ts';
import type { Situation } from './situation.ts';

/** The voter with the fastest disk, of those that nothing is wrong with; null: there is none. */
export function fittest({ ensemble }: Situation): MemberView | null {
  const { health, members, leader } = ensemble;
  const troubles = health.reasons.filter((reason) => suffersFrom(reason) !== 'nothing');
  const troubled = new Set(troubles.flatMap((reason) => ('member' in reason ? [reason.member] : [])));
  const fit = members.filter(
    ({ id, standing, report, process }) =>
      id !== leader &&
      standing === 'voter' &&
      process.kind === 'up' &&
      report?.leader === leader &&
      !troubled.has(id),
  );
  const fsyncMs = ({ report }: MemberView): number => report?.fsyncTypicalMs ?? Number.POSITIVE_INFINITY;
  return fit.sort((a, b) => (fsyncMs(a) < fsyncMs(b) ? -1 : 1))[0] ?? null;
}
