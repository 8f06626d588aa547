/** Reconstructs the ensemble state at the playback position of a recording. */
import { useMemo, useRef } from 'react';
import type { RecordingOutline } from '#api/history/recording.ts';
import { partAt } from '#renderer/store/recording/part-loading.ts';
import { replayStateAt } from '#renderer/store/recording/replay-state.ts';
import type { RecordedState } from '#renderer/store/recording/replay-store.ts';
import type { Step } from '#renderer/store/recording/steps.ts';
import { share } from '#renderer/store/share.ts';
import { type Position, type PositionOptions, usePosition } from './use-position.ts';
import { type Recording, useRecording } from './use-recording.ts';

/** Playback returns to the live view this close to the end of a running ensemble's recording. */
const liveThresholdMs = 1_500;

export interface Replay extends Position, Recording {
  /** The effective position: a position in a gap moves to the end of the gap. */
  readonly shownAtMs: number | null;
  /** Null in the live view or until the state is loaded. */
  readonly shown: RecordedState | null;
  /** The most recently displayed state. */
  readonly last: RecordedState | null;
  /** Steps of the loaded parts in chronological order. */
  readonly steps: readonly Step[];
}

export function useReplay(run: string | null, options: Omit<PositionOptions, 'advance'>): Replay {
  const outline = useRef<RecordingOutline | null>(null);
  const position = usePosition({
    ...options,
    advance: (nextMs, speed) =>
      advancePosition(outline.current?.parts ?? [], { nextMs, isLive: run === null, isSlow: speed < 1 }),
  });
  const recording = useRecording(run, position.atMs);
  outline.current = recording.outline;
  const { parts } = recording;
  const partRange = position.atMs === null ? null : partAt(recording.outline?.parts ?? [], position.atMs);
  const shownAtMs =
    partRange === null || position.atMs === null ? null : Math.max(position.atMs, partRange.fromMs);

  const previous = useRef<RecordedState | null>(null);
  const shown = useMemo(() => {
    const part = parts.find((candidate) => candidate.part === partRange?.part);
    // A part loaded while it was still being recorded may end before the position.
    if (shownAtMs === null || part === undefined || part.toMs < Math.min(shownAtMs, partRange?.toMs ?? 0))
      return null;
    return share(previous.current, replayStateAt(parts, shownAtMs));
  }, [parts, partRange?.part, partRange?.toMs, shownAtMs]);
  previous.current = shown ?? previous.current;
  const steps = useMemo(() => parts.flatMap((part) => part.steps), [parts]);
  return { ...position, ...recording, shownAtMs, shown, last: previous.current, steps };
}

function advancePosition(
  parts: RecordingOutline['parts'],
  { nextMs, isLive, isSlow }: { readonly nextMs: number; readonly isLive: boolean; readonly isSlow: boolean },
): { readonly atMs: number | null; readonly isOver: boolean } {
  const firstMs = parts[0]?.fromMs ?? 0;
  const endMs = parts.at(-1)?.toMs ?? 0;
  // Slow motion cannot catch up with real time, so the outline must be stale. Wait for the next poll.
  if (isLive && isSlow && nextMs >= endMs) return { atMs: endMs, isOver: false };
  const tailMs = isLive && !isSlow ? liveThresholdMs : 0;
  if (nextMs >= endMs - tailMs) return { atMs: isLive ? null : endMs, isOver: true };
  const toMs = Math.max(nextMs, firstMs);
  return { atMs: Math.max(toMs, partAt(parts, toMs)?.fromMs ?? 0), isOver: false };
}
