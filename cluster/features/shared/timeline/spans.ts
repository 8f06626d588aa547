/** Values that change over time, and arithmetic on their spans. A list of spans is in order and has no overlaps. */

import { isDeepStrictEqual } from 'node:util';
import { spansPerLaneMax, type TimeRange } from '#api/history/timeline.ts';

/** The changes of one value. Null stands for a time in which its subject does not exist. */
export class Track<Value extends object> {
  readonly #changesMax: number;
  readonly #unknown: Value | null;
  readonly #changes: { readonly atMs: number; value: Value | null }[] = [];

  /** Beyond `changesMax`, the oldest values are replaced with `unknown`. */
  constructor(changesMax: number, unknown: Value | null) {
    this.#changesMax = changesMax;
    this.#unknown = unknown;
  }

  get latest(): Value | null {
    return this.#changes.at(-1)?.value ?? null;
  }

  /** The value replaces everything from `atMs` on, because a change can be noticed after it has happened. */
  set(atMs: number, value: Value | null): void {
    const changes = this.#changes;
    changes.length = changes.findLastIndex((change) => change.atMs < atMs) + 1;
    if (isDeepStrictEqual(this.latest, value)) return;
    changes.push({ atMs, value });
    if (changes.length > this.#changesMax)
      changes.splice(0, 2, { atMs: changes[0]?.atMs ?? atMs, value: this.#unknown });
  }

  spans(range: TimeRange): (Value & TimeRange)[] {
    return this.#changes.flatMap(({ atMs, value }, index) => {
      const fromMs = Math.max(atMs, range.fromMs);
      const toMs = Math.min(this.#changes[index + 1]?.atMs ?? range.toMs, range.toMs);
      return value === null || fromMs >= toMs ? [] : { ...value, fromMs, toMs };
    });
  }
}

/** Ranges of time that arrive in about their order. */
export class RangeSet {
  readonly ranges: TimeRange[] = [];
  /** The ranges before this time were dropped because of the limit. */
  forgottenUntilMs = Number.NEGATIVE_INFINITY;
  readonly #rangesMax: number;

  constructor(rangesMax: number) {
    this.#rangesMax = rangesMax;
  }

  /** Ranges that are at most `gapMsMax` apart are joined. */
  add(range: TimeRange, gapMsMax = 0): void {
    const { ranges } = this;
    const start = ranges.findLastIndex(({ toMs }) => toMs + gapMsMax < range.fromMs) + 1;
    const end = ranges.findLastIndex(({ fromMs }) => fromMs - gapMsMax <= range.toMs) + 1;
    const joined = [range, ...ranges.slice(start, end)];
    ranges.splice(start, joined.length - 1, {
      fromMs: Math.min(...joined.map(({ fromMs }) => fromMs)),
      toMs: Math.max(...joined.map(({ toMs }) => toMs)),
    });
    if (ranges.length > this.#rangesMax) this.forgottenUntilMs = ranges.shift()?.toMs ?? 0;
  }
}

export const lengthOf = ({ fromMs, toMs }: TimeRange): number => toMs - fromMs;

export const totalMs = (ranges: readonly TimeRange[]): number =>
  ranges.reduce((sum, range) => sum + lengthOf(range), 0);

/** Applies `change` to those parts of `spans` that a range of `top` covers. */
export function overlay<Span extends TimeRange, Top extends TimeRange>(
  spans: readonly Span[],
  top: readonly Top[],
  change: (covering: Top, span: Span) => Partial<Span>,
): readonly Span[] {
  if (top.length === 0) return spans;
  const parts: Span[] = [];
  let next = 0;
  for (const span of spans) {
    let { fromMs } = span;
    for (let range = top[next]; range !== undefined && range.fromMs < span.toMs; range = top[next]) {
      const covered = { fromMs: Math.max(fromMs, range.fromMs), toMs: Math.min(span.toMs, range.toMs) };
      if (lengthOf(covered) > 0) {
        if (covered.fromMs > fromMs) parts.push({ ...span, fromMs, toMs: covered.fromMs });
        parts.push({ ...span, ...change(range, span), ...covered });
        fromMs = covered.toMs;
      }
      if (range.toMs > span.toMs) break;
      next += 1;
    }
    if (fromMs < span.toMs) parts.push({ ...span, fromMs });
  }
  return parts;
}

/** Joins the adjacent spans that have the same value. */
export function joinEqual<Span extends TimeRange>(spans: readonly Span[]): readonly Span[] {
  const joined: Span[] = [];
  for (const span of spans) {
    const last = joined.at(-1);
    const continues =
      last?.toMs === span.fromMs &&
      isDeepStrictEqual({ ...last, fromMs: span.fromMs, toMs: span.toMs }, span);
    if (continues) joined[joined.length - 1] = { ...last, toMs: span.toMs };
    else joined.push(span);
  }
  return joined;
}

/**
 * Reduces a lane to the limit of the API. Spans that are short and close together become the worst of them, so that
 * no failure disappears. A long span keeps its exact ends.
 */
export function limitSpans<Span extends TimeRange>(
  spans: readonly Span[],
  severityOf: (span: Span) => number,
): readonly Span[] {
  if (spans.length <= spansPerLaneMax) return spans;
  // Any two neighbours of the result are longer than this together.
  const widthMs = (2 * ((spans.at(-1)?.toMs ?? 0) - (spans[0]?.fromMs ?? 0))) / (spansPerLaneMax - 1);
  const merged: Span[] = [];
  for (const span of spans) {
    const last = merged.at(-1);
    if (last === undefined || span.toMs - last.fromMs > widthMs) merged.push(span);
    else {
      const worst = severityOf(span) > severityOf(last) ? span : last;
      merged[merged.length - 1] = { ...worst, fromMs: last.fromMs, toMs: span.toMs, isMerged: true };
    }
  }
  return joinEqual(merged);
}
