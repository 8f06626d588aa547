/** Tells the exit of a program that its user has ended from an exit that a failure may have caused. */

import type { LocalTimeline } from '../timeline/local-timeline.ts';
import type { Failure } from './failure.ts';

/** A program that a failure ends has exited this soon, and a cause is reported this late at most. */
const marginMs = 2_000;

/** Whether the member served around that time, while nothing was broken, repaired or elected. */
export function wasUndisturbed(
  { member, atMs }: { readonly member: number; readonly atMs: number },
  {
    failures,
    timeline: { lanes },
  }: { readonly failures: readonly Failure[]; readonly timeline: LocalTimeline },
): boolean {
  const range = { fromMs: atMs - marginMs, toMs: atMs + marginMs };
  const during = failures.filter((it) => it.atMs <= range.toMs && (it.endedAtMs ?? atMs) >= range.fromMs);
  if (during.length === 0) return true;
  const isMarked = during.some(({ laneMarks }) =>
    laneMarks.some((mark) => Math.abs(mark.atMs - atMs) <= marginMs),
  );
  const hasServed = lanes
    .memberSpans(member, range)
    .every(({ state, condition }) => (state === 'leader' || state === 'follower') && condition === null);
  return !isMarked && hasServed && lanes.writes.stops(range, range.toMs).length === 0;
}
