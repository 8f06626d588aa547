/** The data model for time charts. */

export interface ChartLine {
  readonly label: string;
  /** A CSS custom property of the theme, such as `--term-0`. */
  readonly token: string;
  /** One per timestamp, with null for gaps. */
  readonly values: readonly (number | null)[];
  readonly filled?: boolean;
  /** Dash pattern that distinguishes series without relying on colour. */
  readonly dash?: readonly number[];
}

/** A shaded interval, such as a fault. With zero duration it is a vertical line, such as an election. */
export interface ChartBand {
  readonly label: string;
  /** Null for a band that is not drawn, and is only named on hover. */
  readonly token: string | null;
  readonly fromMs: number;
  readonly toMs: number;
}

export interface TimeRange {
  readonly fromMs: number;
  readonly toMs: number;
}

/** Determines the tick intervals of the y axis. */
export type ChartUnit = 'any' | 'whole' | 'bytes';

export interface ChartContent {
  /** Ascending wall-clock times. */
  readonly timesMs: readonly number[];
  readonly lines: readonly ChartLine[];
  readonly bands?: readonly ChartBand[];
  /** Defaults to the full range. */
  readonly range?: TimeRange | null;
  readonly unit?: ChartUnit;
  readonly format: (value: number) => string;
  /** Charts with the same key share a cursor. */
  readonly syncKey?: string;
}

export function visibleRange({ timesMs, range }: Pick<ChartContent, 'timesMs' | 'range'>): TimeRange {
  const fromMs = range?.fromMs ?? timesMs[0] ?? 0;
  return { fromMs, toMs: Math.max(range?.toMs ?? timesMs.at(-1) ?? 1, fromMs + 1) };
}

/** Whether any series has a value in the visible range. */
export function hasValues(content: Pick<ChartContent, 'timesMs' | 'range' | 'lines'>): boolean {
  const { fromMs, toMs } = visibleRange(content);
  const first = indexAt(content.timesMs, fromMs - 1) + 1;
  // Search backwards, since recent samples are the most likely to have values.
  for (let index = indexAt(content.timesMs, toMs); index >= first; index -= 1)
    if (content.lines.some(({ values }) => typeof values[index] === 'number')) return true;
  return false;
}

/** Index of the last timestamp at or before `atMs`, or -1. */
export function indexAt(timesMs: readonly number[], atMs: number): number {
  let low = 0;
  let high = timesMs.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((timesMs[middle] ?? 0) <= atMs) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}
