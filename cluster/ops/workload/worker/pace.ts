/** Begins things at a set rate, whether the earlier ones are done or not. */
import type { Stop } from '../../../base/scope.ts';

const periodMsMin = 5;
const periodMsMax = 50;

export interface Paced {
  /** `lateMs`: since when it was due, because this process stood still. */
  readonly begin: (lateMs: number) => void;
  /** A process that stood still for more than a second does not make up for it. */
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
      // That this looks only now and then delays nobody.
      begin(Math.max(0, nowMs - dueMs - periodMs));
    }
  }, periodMs);
  return () => clearInterval(timer);
}
