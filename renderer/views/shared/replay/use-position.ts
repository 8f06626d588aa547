/** Tracks the playback position and keeps it in sync with the URL. */
import { useCallback, useEffect, useRef, useState } from 'react';

export const speeds = [0.1, 0.25, 0.5, 1, 2, 5, 10] as const;
export type Speed = (typeof speeds)[number];

/** About 30 frames per second. */
const frameMs = 33;
const routeUpdateMs = 500;

export interface Position {
  /** Null in the live view. */
  readonly atMs: number | null;
  readonly isPlaying: boolean;
  readonly speed: Speed;
  /** Null returns to the live view. */
  seek(atMs: number | null): void;
  play(isPlaying: boolean): void;
  setSpeed(speed: Speed): void;
}

export interface PositionOptions {
  /** The position in the URL. */
  readonly routeMs: number | null;
  /** Writes the position to the URL. `isNew` pushes a browser history entry instead of replacing it. */
  readonly onMove: (atMs: number | null, isNew: boolean) => void;
  /** Adjusts the next position to skip gaps and stop at the end. A null `atMs` returns to the live view. */
  readonly advance: (
    nextMs: number,
    speed: Speed,
  ) => { readonly atMs: number | null; readonly isOver: boolean };
}

export function usePosition(options: PositionOptions): Position {
  const { routeMs } = options;
  const [atMs, setAt] = useState(routeMs);
  const [isPlaying, play] = useState(false);
  const [speed, setSpeed] = useState<Speed>(1);
  const latest = useRef({ ...options, atMs });
  latest.current = { ...options, atMs };
  /** The last position this hook wrote to the URL, used to detect external navigation. */
  const written = useRef(routeMs);

  const seek = useCallback((to: number | null) => {
    const next = to === null ? null : Math.round(to);
    const isNew = (next === null) !== (latest.current.atMs === null);
    setAt(next);
    if (next === null) play(false);
    if (!isNew) return;
    written.current = next;
    latest.current.onMove(next, true);
  }, []);

  // Follow links and browser history navigation.
  useEffect(() => {
    if (routeMs === written.current) return;
    written.current = routeMs;
    setAt(routeMs);
    play(false);
  }, [routeMs]);

  const isPast = atMs !== null;
  useEffect(() => {
    if (!isPast) return;
    const timer = setInterval(() => {
      const { atMs: exact, onMove } = latest.current;
      const roundedMs = exact === null ? null : Math.round(exact);
      if (roundedMs === null || roundedMs === written.current) return;
      written.current = roundedMs;
      onMove(roundedMs, false);
    }, routeUpdateMs);
    return () => clearInterval(timer);
  }, [isPast]);

  useEffect(() => {
    if (!isPlaying || !isPast) return;
    // Cap each step so that a hidden window resumes where it was. Slow motion uses a lower cap to avoid
    // skipping events.
    const maxStepMs = (speed < 1 ? 2 : 10) * frameMs;
    let lastMs = performance.now();
    let frame = 0;
    const step = (nowMs: number) => {
      frame = requestAnimationFrame(step);
      const elapsedMs = Math.min(nowMs - lastMs, maxStepMs);
      if (elapsedMs < frameMs) return;
      lastMs = nowMs;
      const { atMs: from, advance } = latest.current;
      const { atMs: to, isOver } = advance((from ?? 0) + elapsedMs * speed, speed);
      if (isOver) play(false);
      if (to === null) seek(null);
      else setAt(to);
    };
    frame = requestAnimationFrame(step);
    return () => cancelAnimationFrame(frame);
  }, [isPlaying, isPast, speed, seek]);

  return { atMs, isPlaying, speed, seek, play, setSpeed };
}
