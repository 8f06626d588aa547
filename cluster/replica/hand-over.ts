/** Lets a leader that is stopping or fenced wait for its leadership transfer. */
import type { Clock } from '../ports/clock.ts';
import type { MemberFacts } from './facts.ts';
import { canHandOver } from './operations.ts';

const handOverTimeoutMs = 500;

/** Resolves when this member is no longer leader, no successor is available, or the wait times out. */
export function untilHandedOver(
  member: Pick<MemberFacts, 'status' | 'links' | 'tickMs'>,
  clock: Clock,
): Promise<void> {
  const deadlineMs = clock.monotonicMs() + handOverTimeoutMs;
  return new Promise((settle) => {
    const look = (): void => {
      const { transferTo } = member.status;
      const hopeless = transferTo !== null && member.links.isGone(transferTo);
      if (hopeless || !canHandOver(member.status) || clock.monotonicMs() >= deadlineMs) settle();
      else clock.after(member.tickMs, look);
    };
    look();
  });
}
