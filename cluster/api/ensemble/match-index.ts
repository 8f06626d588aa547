/** Computes how far a member's log is known to match the leader's. */
import type { MemberReport } from './ensemble.ts';

/**
 * Returns the member's match index, or null if the leader does not replicate to it. A new leader starts every
 * match index at 0, so the member's own persisted index is used until it responds.
 */
export function knownMatchIndex(
  member: { readonly id: number; readonly report: MemberReport },
  leader: MemberReport,
) {
  const match = leader.followers.find(({ id }) => id === member.id)?.match;
  if (match === undefined) return null;
  return match === 0 ? member.report.persisted : match;
}
