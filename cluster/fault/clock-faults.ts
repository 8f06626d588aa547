/**
 * A wall clock that is wrong: it jumped, runs fast or slow, or stands still (fault F20). Only the wall time
 * is: durations and timers come from the machine's monotonic clock, which no clock setting moves.
 *
 * So it touches what asks for the time of day: the times that a leader stamps on entries, which become `ctime`
 * and `mtime`, and with them the ages of containers, of znodes with a time to live, and of a restore under way.
 * It cannot touch elections, leases, heartbeats or sessions: these count ticks.
 */
import type { Clock } from '../ports/clock.ts';
import type { ClockFault } from './member-faults.ts';

/** The clock, and what is wrong with it: `setFault` replaces what was set before. */
export function wrapClock(real: Clock): {
  readonly clock: Clock;
  readonly setFault: (fault: ClockFault) => void;
} {
  const trueTime = (): number => real.wallMs();
  const clock = {
    monotonicMs: () => real.monotonicMs(),
    wallMs: trueTime,
    soon: (callback: () => void) => real.soon(callback),
    after: (delayMs: number, callback: () => void) => real.after(delayMs, callback),
    every: (periodMs: number, callback: () => void) => real.every(periodMs, callback),
  };
  return {
    clock,
    setFault: ({ offsetMs, rate, sinceMs }) => {
      const shown = (): number => {
        const trueMs = real.wallMs();
        return Math.max(0, Math.floor(trueMs + offsetMs + (trueMs - sinceMs) * (rate - 1)));
      };
      clock.wallMs = offsetMs === 0 && rate === 1 ? trueTime : shown;
    },
  };
}
