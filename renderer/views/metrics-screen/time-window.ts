/** The time range shared by all charts: live, zoomed or paused. */
import { useState } from 'react';
import type { MetricSpanChoice } from '#renderer/store/metrics-preferences.ts';
import type { TimeRange } from '#renderer/ui/chart-model.ts';

export const spanMs: Readonly<Record<MetricSpanChoice, number>> = {
  '5min': 5 * 60_000,
  '15min': 15 * 60_000,
  hour: 60 * 60_000,
  all: Number.POSITIVE_INFINITY,
};

const minRangeMs = 60_000;

/** A zoom may extend this far into the future, to show the effects of a recent event as they arrive. */
const aheadMs = 15_000;

export interface TimeWindow {
  readonly range: TimeRange;
  readonly isZoomed: boolean;
  /** Null while live. */
  readonly pausedAtMs: number | null;
  zoom(range: TimeRange): void;
  /** Undoes the last zoom. */
  back(): void;
  pause(): void;
  /** Clears zoom and pause. */
  live(): void;
}

export function useTimeWindow(
  choice: MetricSpanChoice,
  dataRange: { readonly firstMs: number; readonly lastMs: number },
): TimeWindow {
  const [zooms, setZooms] = useState<readonly TimeRange[]>([]);
  const [pausedAtMs, setPaused] = useState<number | null>(null);
  const toMs = pausedAtMs ?? dataRange.lastMs;
  const fromMs = Math.min(toMs - minRangeMs, Math.max(dataRange.firstMs, toMs - spanMs[choice]));
  const zoomed = zooms.at(-1);
  return {
    range: zoomed ?? { fromMs, toMs },
    isZoomed: zoomed !== undefined,
    pausedAtMs,
    zoom(range) {
      const clamped = {
        fromMs: Math.max(range.fromMs, Math.min(fromMs, dataRange.firstMs)),
        toMs: Math.min(range.toMs, pausedAtMs ?? toMs + aheadMs),
      };
      const isAll = clamped.fromMs <= fromMs && clamped.toMs >= toMs;
      // Ranges shorter than two samples are ignored.
      if (isAll) setZooms([]);
      else if (clamped.toMs - clamped.fromMs >= 2_000) setZooms([...zooms, clamped]);
    },
    back: () => setZooms(zooms.slice(0, -1)),
    pause: () => setPaused(dataRange.lastMs),
    live() {
      setZooms([]);
      setPaused(null);
    },
  };
}
