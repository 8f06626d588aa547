/**
 * Offsets the wall clock or changes its rate (fault F20). The monotonic clock and timers are unaffected.
 *
 * Skew changes the timestamps that a leader puts on entries, and therefore `ctime`, `mtime` and the ages of
 * containers, TTL znodes and a running restore. Elections, leases, heartbeats and sessions do not use it.
 */

import type { ClockFault } from '#api/faults/definition/member-faults.ts';
import type { Clock } from '#engine/ports/clock.ts';

/** `setFault` replaces the previous fault. */
export function wrapClock(real: Clock): {
  readonly clock: Clock;
  readonly setFault: (fault: ClockFault) => void;
} {
  const realTime = (): number => real.wallMs();
  const clock = {
    monotonicMs: () => real.monotonicMs(),
    wallMs: realTime,
    soon: (callback: () => void) => real.soon(callback),
    after: (delayMs: number, callback: () => void) => real.after(delayMs, callback),
    every: (periodMs: number, callback: () => void) => real.every(periodMs, callback),
  };
  return {
    clock,
    setFault: ({ offsetMs, rate, sinceMs }) => {
      const skewedTime = (): number => {
        const realMs = real.wallMs();
        return Math.max(0, Math.floor(realMs + offsetMs + (realMs - sinceMs) * (rate - 1)));
      };
      clock.wallMs = offsetMs === 0 && rate === 1 ? realTime : skewedTime;
    },
  };
}
