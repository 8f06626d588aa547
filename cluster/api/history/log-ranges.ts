/** Arithmetic on the ranges of indexes that logs hold. Ranges are inclusive, ascending and disjoint. */
import type { IndexRange, LogPage } from './log.ts';

/** The number of zxids in an epoch. */
export const epochZxids = 2 ** 32;

export function epochOf(zxid: number): number {
  return Math.floor(zxid / epochZxids);
}

/** The highest of these zxids that belongs to a transaction, or 0. The first zxid of an epoch has none. */
export function lastTransaction(zxids: readonly number[]): number {
  return zxids.reduce((last, zxid) => (zxid % epochZxids === 0 ? last : Math.max(last, zxid)), 0);
}

export function rangesOf({
  first,
  last,
  files,
}: Pick<LogPage, 'first' | 'last' | 'files'>): readonly IndexRange[] {
  const from = Math.max(1, first);
  return files?.ranges ?? (last < from ? [] : [{ from, to: last }]);
}

/** Accepts ranges in any order, and joins those that overlap or are adjacent. */
export function mergeRanges(ranges: readonly IndexRange[]): IndexRange[] {
  const merged: IndexRange[] = [];
  for (const { from, to } of ranges.toSorted((a, b) => a.from - b.from)) {
    const last = merged.at(-1);
    if (last !== undefined && from <= last.to + 1) last.to = Math.max(last.to, to);
    else merged.push({ from, to });
  }
  return merged;
}

/** The indexes of `ranges` that `removed` lacks. */
export function subtractRanges(ranges: readonly IndexRange[], removed: readonly IndexRange[]): IndexRange[] {
  const starts = [Number.NEGATIVE_INFINITY, ...removed.map(({ to }) => to + 1)];
  return starts.flatMap((from, index) =>
    clipRanges(ranges, { from, to: (removed[index]?.from ?? Number.POSITIVE_INFINITY) - 1 }),
  );
}

export function clipRanges(ranges: readonly IndexRange[], bounds: IndexRange): IndexRange[] {
  return ranges
    .map(({ from, to }) => ({ from: Math.max(from, bounds.from), to: Math.min(to, bounds.to) }))
    .filter(({ from, to }) => from <= to);
}

export function includesIndex(ranges: readonly IndexRange[], index: number): boolean {
  return ranges.some(({ from, to }) => from <= index && index <= to);
}

/** The number of indexes below `index`, which is the 0-based position of an included index. */
export function countBelow(ranges: readonly IndexRange[], index: number): number {
  return ranges.reduce((sum, { from, to }) => sum + Math.max(0, Math.min(to + 1, index) - from), 0);
}

export function countIndexes(ranges: readonly IndexRange[]): number {
  return countBelow(ranges, Number.POSITIVE_INFINITY);
}

/** The inverse of `countBelow`. Positions outside the ranges give the first or last index; no ranges give 0. */
export function indexAt(ranges: readonly IndexRange[], position: number): number {
  let remaining = Math.max(0, position);
  for (const { from, to } of ranges) {
    if (from + remaining <= to) return from + remaining;
    remaining -= to - from + 1;
  }
  return ranges.at(-1)?.to ?? 0;
}
