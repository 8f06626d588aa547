/** Reconstructs the state at a point in time in a recording. */
import type { WorkloadSecond } from '#api/workload/workload.ts';
import { type DecodedPart, type Frame, frameAt } from './decoded-part.ts';
import type { RecordedState } from './replay-store.ts';

/** Clock resolution between frames. */
const tickMs = 250;

/** Length of history needed by the workload charts. */
const chartWindowMs = 122_000;

/** `parts` must be in time order. Returns null if `atMs` precedes all of them. */
export function replayStateAt(parts: readonly DecodedPart[], atMs: number): RecordedState | null {
  const at = parts.findLastIndex(({ fromMs }) => fromMs <= atMs);
  const part = parts[at];
  const frame = part === undefined ? null : frameAt(part, atMs);
  if (frame === null) return null;
  const nowMs = Math.max(frame.atMs, Math.floor(atMs / tickMs) * tickMs);
  const { ensemble, workload } = frame.moment;
  return {
    nowMs,
    ensemble: {
      view: ensemble,
      seenAtMs: nowMs,
      leaderChangedAtMs: leaderChange(parts.slice(0, at + 1), frame),
      leadership: null,
      previousLeader: null,
    },
    workload: {
      view: { ...workload, seconds: secondsUntil(parts.slice(0, at + 1), nowMs) },
      seenAtMs: nowMs,
    },
  };
}

/** Checks only the current and previous parts. */
function leaderChange(parts: readonly DecodedPart[], { leaderChangedAtMs }: Frame): number | null {
  return leaderChangedAtMs ?? parts.at(-2)?.frames.at(-1)?.leaderChangedAtMs ?? null;
}

/** Includes only completed seconds. The lower limit excludes older parts that precede a gap. */
function secondsUntil(parts: readonly DecodedPart[], nowMs: number): WorkloadSecond[] {
  return parts.flatMap(({ seconds }) =>
    seconds.filter(({ atMs }) => atMs + 1_000 <= nowMs && atMs > nowMs - chartWindowMs),
  );
}
