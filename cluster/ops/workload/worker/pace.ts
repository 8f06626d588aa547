/** Open-loop scheduler: starts operations at a fixed rate without waiting for earlier ones. */
import type { Stop } from '../../../base/scope.ts';

const periodMsMin = 5;
const periodMsMax = 50;

export interface Paced {
  /** `lateMs` is the delay caused by a stall of this process. */
  readonly begin: (lateMs: number) => void;
  /** Operations more than a second overdue are skipped. */
  readonly skipped?: (count: number) => void;
}

export function atRate(perSecond: number, { begin, skipped }: Paced): Stop {
  const periodMs = Math.min(periodMsMax, Math.max(periodMsMin, 1_000 / perSecond));
  const startedMs = performance.now();
  let begun = 0;
  const timer = setInterval(() => {
    const nowMs = performance.now();
    const due = Math.floor(((nowMs - startedMs) * perSecond) / 1_000);
    const first = Math.max(begun, due - perSecond);
    if (first > begun) skipped?.(first - begun);
    for (begun = first; begun < due; begun += 1) {
      const dueMs = startedMs + ((begun + 1) * 1_000) / perSecond;
      // The timer's granularity does not count as delay.
      begin(Math.max(0, nowMs - dueMs - periodMs));
    }
  }, periodMs);
  return () => clearInterval(timer);
}
