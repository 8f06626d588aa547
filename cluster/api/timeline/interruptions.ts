/** The times without service in a lane. The account and the timeline take every duration from here. */
import { durationParts, durationText } from '#base/duration-text.ts';
import type { DisplayText } from '#i18n/message.ts';
import { timelineMessages as messages } from '#i18n/messages/timeline.en.ts';
import type { ClientLane, ClientSpan, Lanes, TimeRange, WriteSpan } from '../history/timeline.ts';

/** `maxMs` is null if the interruption may have lasted beyond the spans. */
export interface Bounds {
  readonly minMs: number;
  readonly maxMs: number | null;
}

/** Adjacent spans without service, with the unobserved ones that touch them. */
export interface Interruption<Span = WriteSpan | ClientSpan> extends TimeRange, Bounds {
  readonly spans: readonly Span[];
}

const lengthOf = ({ fromMs, toMs }: TimeRange) => toMs - fromMs;
const isUnserved = ({ state }: WriteSpan | ClientSpan) => state === 'stopped' || state === 'waiting';

/** An unobserved time alone counts only if `isProven`. */
function interruptionsOf<Span extends WriteSpan | ClientSpan>(
  spans: readonly Span[],
  range: TimeRange,
  isProven: (run: TimeRange) => boolean,
): readonly Interruption<Span>[] {
  const runs: Span[][] = [];
  for (const [index, span] of spans.entries()) {
    // After an expiry, only the next session shows for how long the client has waited.
    const isBetweenSessions = span.state === 'expired' && index < spans.length - 1;
    if (!isUnserved(span) && span.state !== 'unknown' && !isBetweenSessions) continue;
    const run = runs.at(-1);
    if (run?.at(-1)?.toMs === span.fromMs) run.push(span);
    else runs.push([span]);
  }
  const last = spans.at(-1);
  return runs.flatMap((run) => {
    const whole = { fromMs: run[0]?.fromMs ?? 0, toMs: run.at(-1)?.toMs ?? 0 };
    const observed = run.filter(({ state }) => state !== 'unknown');
    if (observed.length === 0 && !isProven(whole)) return [];
    const minMs = observed.reduce((sum, span) => sum + (span.isMerged ? 0 : lengthOf(span)), 0);
    const endMs = last?.state === 'expired' ? last.fromMs : range.toMs;
    const isCut = whole.fromMs <= range.fromMs || whole.toMs >= endMs;
    return { ...whole, spans: run, minMs, maxMs: isCut ? null : lengthOf(whole) };
  });
}

/** An election proves a stop that nobody has observed. */
export function writeStops(
  lanes: Pick<Lanes, 'fromMs' | 'toMs' | 'writes' | 'marks'>,
): readonly Interruption<WriteSpan>[] {
  return interruptionsOf(lanes.writes, lanes, ({ fromMs, toMs }) =>
    lanes.marks.some(({ kind, atMs }) => kind === 'election' && atMs > fromMs && atMs <= toMs),
  );
}

export const clientWaits = (spans: readonly ClientSpan[], range: TimeRange) =>
  interruptionsOf(spans, range, () => false);

/** The slow requests of a group's other clients do not prolong a time without service. */
export const groupWaits = ({ spans }: ClientLane, range: TimeRange) =>
  clientWaits(
    spans.filter(({ isSlow, state }) => !isSlow && state !== 'unknown'),
    range,
  );

export const mostWaiting = (spans: readonly ClientSpan[]): number =>
  Math.max(...spans.map(({ state, count }) => (state === 'served' ? 0 : count)));

/** The client has kept its connection throughout. */
export const isSlowRequest = ({ spans }: Interruption<ClientSpan>): boolean =>
  spans.every(({ state, isSlow }) => isSlow || state === 'unknown');

/** A lost connection outranks any slow request. */
export function worstWait(waits: readonly Interruption<ClientSpan>[]): Interruption<ClientSpan> | undefined {
  return longestOf(waits.filter((wait) => !isSlowRequest(wait))) ?? longestOf(waits);
}

export function longestOf<Range extends TimeRange>(ranges: readonly Range[]): Range | undefined {
  return ranges.toSorted((a, b) => lengthOf(b) - lengthOf(a))[0];
}

export function sumOf(all: readonly Bounds[]): Bounds {
  return all.reduce(
    (sum, { minMs, maxMs }) => ({
      minMs: sum.minMs + minMs,
      maxMs: sum.maxMs === null || maxMs === null ? null : sum.maxMs + maxMs,
    }),
    { minMs: 0, maxMs: 0 },
  );
}

/** `4.2 s`, `≥ 4.2 s`, `≤ 5 s` or `0.2 to 5 s`. */
export function boundsText({ minMs, maxMs }: Bounds): DisplayText {
  const least = durationText(minMs);
  if (maxMs === null) return minMs === 0 ? messages.unknownLength : messages.atLeast({ duration: least });
  const most = durationText(maxMs);
  if (String(least) === String(most)) return most;
  if (minMs === 0) return messages.atMost({ duration: most });
  const [[value, unit] = [0, 'ms']] = durationParts(minMs);
  const maxUnit = durationParts(maxMs)[0]?.[1];
  if (unit === maxUnit && (unit === 's' || unit === 'ms')) return messages.between({ least: value, most });
  const tenths = Math.floor(minMs / 100);
  return messages.between({ least: maxUnit === 's' && tenths > 0 ? tenths / 10 : least, most });
}
