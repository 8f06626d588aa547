/** Selects the target of a leadership transfer. */
import type { MemberView } from '#api/ensemble/ensemble.ts';
import { findingImpact } from '#api/findings/findings.ts';
import type { PolicyContext } from './policy.ts';

/** The healthy voting follower with the lowest median fsync time, if any. */
export function selectSuccessor({ ensemble }: PolicyContext): MemberView | null {
  const { health, members, leader } = ensemble;
  const problems = health.reasons.filter((reason) => findingImpact(reason) !== 'nothing');
  const unhealthy = new Set(problems.flatMap((reason) => ('member' in reason ? [reason.member] : [])));
  const candidates = members.filter(
    ({ id, membership, report, process }) =>
      id !== leader &&
      membership === 'voter' &&
      process.kind === 'up' &&
      report?.leader === leader &&
      !unhealthy.has(id),
  );
  const fsyncMs = ({ report }: MemberView): number => report?.fsyncTypicalMs ?? Number.POSITIVE_INFINITY;
  return candidates.sort((a, b) => (fsyncMs(a) < fsyncMs(b) ? -1 : 1))[0] ?? null;
}
