/** When a member has exited. The supervisor can see the exit later than the other members have reacted to it. */

import type { MemberView } from '#api/ensemble/ensemble.ts';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import { reportAgeMaxMs } from '../health/context.ts';

/**
 * An exit that Muster has asked for is already dated by its signal. A leader that has crashed was gone at the first of
 * the `reactions`, which are the times of the steps and the result of an election, after its last report.
 */
export function exitTime(
  { kind, atMs }: EnsembleEvent,
  { report, reportedAtMs }: MemberView,
  reactions: readonly number[],
): number {
  // After a longer silence, the others have reacted to that.
  const wasLeading =
    report?.role === 'leader' && reportedAtMs !== null && atMs - reportedAtMs <= reportAgeMaxMs;
  if (kind !== 'memberCrashed' || !wasLeading) return atMs;
  return Math.min(
    atMs,
    ...reactions.flatMap((timeMs) => (timeMs > reportedAtMs ? Math.floor(timeMs) - 1 : [])),
  );
}
