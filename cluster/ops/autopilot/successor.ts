/** Selects the target of a leadership transfer. */
import type { MemberView } from '../../api/ensemble.ts';
import { suffersFrom } from '../../api/runbook.ts';
import type { Situation } from './situation.ts';

/** The healthy voting follower with the lowest median fsync time, if any. */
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
