/** Places the ticks, the marks and the labels of a lane chart, in CSS pixels from the start of its track. */
import type { DisplayText } from '#i18n/message.ts';
import { baseMessages } from '#i18n/messages/base.en.ts';
import type { TimeRange } from '../history/timeline.ts';
import type { Mark, Span } from './lane-model.ts';
import { markStyles, type SpanStyle, spanStyles } from './lane-style.ts';

export interface Scale extends TimeRange {
  readonly width: number;
  /** Pixels per rem. */
  readonly rem: number;
}

export interface Box {
  readonly left: number;
  readonly width: number;
}

/** The range is empty at the first instant of an observation. */
export const positionOf = ({ fromMs, toMs, width }: Scale, atMs: number) =>
  ((atMs - fromMs) / Math.max(1, toMs - fromMs)) * width;

export const timeAt = ({ fromMs, toMs, width }: Scale, x: number) =>
  fromMs + Math.min(1, Math.max(0, x / Math.max(1, width))) * (toMs - fromMs);

const overlaps = (a: Box, b: Box) => a.left < b.left + b.width && b.left < a.left + a.width;

/** An estimate that includes the padding, because measuring every label would force a layout. */
export function labelWidth({ rem }: Scale, { label, icon }: Pick<Span, 'label' | 'icon'>): number {
  const wide = label.match(/[\u2e80-\uffef]/g)?.length ?? 0;
  return (0.75 + (icon ? 1 : 0) + wide * 0.7 + (label.length - wide) * 0.38) * rem;
}

const tickStepsMs = [
  10, 20, 50, 100, 200, 500, 1e3, 2e3, 5e3, 10e3, 15e3, 30e3, 60e3, 120e3, 300e3, 600e3, 1800e3,
];
const tickDistanceRemMin = 5.5;

/** The ticks are at whole steps from `originMs`. */
export function ticksOf(scale: Scale, originMs: number) {
  const leastMs = ((scale.toMs - scale.fromMs) * tickDistanceRemMin * scale.rem) / Math.max(1, scale.width);
  const stepMs = tickStepsMs.find((step) => step >= leastMs) ?? Math.ceil(leastMs / 3600e3) * 3600e3;
  const times: number[] = [];
  const firstMs = originMs + Math.ceil((scale.fromMs - originMs) / stepMs) * stepMs;
  for (let atMs = firstMs; atMs <= scale.toMs; atMs += stepMs) times.push(atMs);
  return { stepMs, times };
}

/** `0`, `+60 ms`, `−2 s`, `+31.25 s` or `+2:30`. */
export function offsetText(offsetMs: number, stepMs: number): DisplayText {
  const ms = Math.round(Math.abs(offsetMs));
  if (ms === 0) return '0';
  const sign = offsetMs < 0 ? '−' : '+';
  const seconds = Math.floor(ms / 1_000);
  if (stepMs >= 30_000) return `${sign}${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
  return ms < 1_000
    ? baseMessages.milliseconds({ ms: sign + ms })
    : baseMessages.seconds({ seconds: sign + ms / 1_000 });
}

export interface PlacedMark {
  readonly mark: Mark;
  readonly x: number;
  /** It can be narrower than its text. Null if there is no room even for the icon. */
  readonly label: (Box & { readonly row: number }) | null;
}

/** A truncated label needs this much room. */
const labelRemMin = 5.5;
const markIconRem = 1;
/** A longer label is truncated, to leave room for the others. */
const markRemMax = 16;

/**
 * A label goes to the right or the left of its mark, in the first of the `rows` that has room. If none has, it is
 * truncated to the widest free place. Labels that must be read then take the room of the longest others.
 */
export function placeMarks(scale: Scale, marks: readonly Mark[], rows: number): readonly PlacedMark[] {
  const rankOf = ({ kind }: Mark) => markStyles[kind].rank;
  const visible = marks
    .filter(({ atMs }) => atMs >= scale.fromMs && atMs <= scale.toMs)
    .sort((a, b) => rankOf(a) - rankOf(b));
  const unreadable = (placed: readonly PlacedMark[]) =>
    placed.filter(({ mark, label }) => rankOf(mark) <= 1 && (label?.width ?? 0) <= markIconRem * scale.rem)
      .length;
  let best = placeLabels(scale, visible, { rows, widthMax: markRemMax * scale.rem });
  for (const remMax of [11, 8]) {
    if (unreadable(best) === 0) break;
    const narrower = placeLabels(scale, visible, { rows, widthMax: remMax * scale.rem });
    if (unreadable(narrower) < unreadable(best)) best = narrower;
  }
  return best.toSorted((a, b) => a.x - b.x);
}

function placeLabels(
  scale: Scale,
  marks: readonly Mark[],
  { rows, widthMax }: { readonly rows: number; readonly widthMax: number },
): readonly PlacedMark[] {
  const taken = Array.from({ length: rows }, (): Box[] => []);
  return marks.map((mark) => {
    const x = positionOf(scale, mark.atMs);
    const wanted = Math.min(widthMax, labelWidth(scale, { ...mark, icon: markStyles[mark.kind].icon }));
    // The right comes first, because a label on the left would appear to precede an earlier mark.
    const choices = [1, -1].flatMap((side) =>
      taken.map((boxes, row) => {
        const limits = boxes.map(({ left, width }) =>
          side > 0 ? (left + width > x ? left - x : wanted) : left < x ? x - left - width : wanted,
        );
        return { side, row, room: Math.min(wanted, side > 0 ? scale.width - x : x, ...limits) };
      }),
    );
    const { side, row, room } = choices.reduce((best, next) => (next.room > best.room ? next : best));
    const width = room >= Math.min(wanted, labelRemMin * scale.rem) ? room : markIconRem * scale.rem;
    const label = room < width ? null : { left: side > 0 ? x : x - width, width, row };
    if (label !== null) taken[row]?.push(label);
    return { mark, x, label };
  });
}

export interface PlacedSpan extends Box {
  readonly span: Span;
  /** Its `left` is the offset in the span. Null if the span has no room for a label. */
  readonly label: (Box & { readonly text: string }) | null;
}

/** An interruption stays visible, however short it is. */
export const isInterruption = ({ style }: Pick<Span, 'style'>) =>
  'solid' in spanStyles[style] || style === 'unknown';
const interruptionWidthMin = 3;
/** The arrow of a callout. */
const arrowRem = 0.75;

/**
 * A label avoids the lines of the major `marks`. The longest wait that has no room for a label gets one beside it, as
 * the `callout`.
 */
export function placeSpans(scale: Scale, spans: readonly Span[], marks: readonly Mark[]) {
  const boxes = spans
    .filter(({ fromMs, toMs }) => toMs > scale.fromMs && fromMs < scale.toMs)
    .map((span) => {
      const left = Math.max(0, positionOf(scale, span.fromMs));
      const width = positionOf(scale, Math.min(scale.toMs, span.toMs)) - left;
      return { span, left, width: Math.max(width, isInterruption(span) ? interruptionWidthMin : 0) };
    });
  const lines = marks.flatMap(({ atMs, kind }) =>
    markStyles[kind].isMinor ? [] : { left: positionOf(scale, atMs), width: 0 },
  );
  const longest = boxes.find(({ span }) => span.isLongestWait);
  const callout = longest && placeLabel(scale, longest, lines) === null ? calloutOf(scale, longest) : null;
  const obstacles = callout === null ? lines : [...lines, callout].sort((a, b) => a.left - b.left);
  const placed = boxes.map((box): PlacedSpan => ({ ...box, label: placeLabel(scale, box, obstacles) }));
  return { placed, callout };
}

/** More elements than this in all lanes would take several frames to lay out. */
const separateSpansMax = 120;
/** A crowded lane keeps the labels of this many of its widest spans. */
const crowdedLabelsMax = 3;

/** If the chart has too many spans, most of those in a crowded lane become one path for each style, in the syntax of `clip-path`. */
export function mergeCrowded(placed: readonly PlacedSpan[], spansInChart: number) {
  const paths = new Map<SpanStyle, string>();
  if (spansInChart <= separateSpansMax || placed.length <= crowdedLabelsMax)
    return { separate: placed, paths };
  const separate = placed
    .filter(({ label }) => label !== null)
    .sort((a, b) => b.width - a.width)
    .slice(0, crowdedLabelsMax);
  for (const { span, left, width } of placed.filter((it) => !separate.includes(it)))
    paths.set(span.style, `${paths.get(span.style) ?? ''}M${left.toFixed(1)} 0v99h${width.toFixed(1)}V0z`);
  return { separate, paths };
}

/** Takes the first free part of the span that has room. The `obstacles` are in order. */
function placeLabel(
  scale: Scale,
  { span, ...box }: Omit<PlacedSpan, 'label'>,
  obstacles: readonly Box[],
): PlacedSpan['label'] {
  if (box.width < scale.rem) return null;
  const parts: Box[] = [];
  let left = 0;
  for (const obstacle of obstacles.filter((it) => overlaps(it, box))) {
    parts.push({ left, width: obstacle.left - box.left - left });
    left = Math.max(left, obstacle.left + obstacle.width - box.left);
  }
  parts.push({ left, width: box.width - left });
  const { label, shortLabel } = span;
  const choices = [
    { text: label, needed: labelWidth(scale, span) },
    shortLabel === undefined
      ? { text: label, needed: labelRemMin * scale.rem }
      : { text: shortLabel, needed: labelWidth(scale, { ...span, label: shortLabel }) },
  ];
  for (const { text, needed } of choices) {
    const part = parts.find(({ width }) => width >= needed);
    if (part !== undefined) return { ...part, text };
  }
  return null;
}

function calloutOf(scale: Scale, { span, left, width }: Omit<PlacedSpan, 'label'>) {
  const needed = labelWidth(scale, span) + arrowRem * scale.rem;
  const isAfter = left + width + needed <= scale.width || left < needed;
  return { span, width: needed, left: isAfter ? left + width : Math.max(0, left - needed), isAfter };
}

/** The shortest range that can be shown. */
const rangeMsMin = 100;

/** Multiplies the length of the range by `factor`, keeps `aroundMs` in its place, and stays within `limits`. */
export function zoomed(
  range: TimeRange,
  {
    factor,
    aroundMs,
    limits,
  }: { readonly factor: number; readonly aroundMs: number; readonly limits: TimeRange },
): TimeRange {
  const beforeMs = range.toMs - range.fromMs;
  const lengthMs = Math.max(rangeMsMin, beforeMs * factor);
  const fromMs = aroundMs - ((aroundMs - range.fromMs) * lengthMs) / beforeMs;
  return within({ fromMs, toMs: fromMs + lengthMs }, limits);
}

/** Moves the range into `limits`, and shortens it if it is longer. */
export function within(range: TimeRange, limits: TimeRange): TimeRange {
  const lengthMs = Math.max(rangeMsMin, Math.min(range.toMs - range.fromMs, limits.toMs - limits.fromMs));
  const fromMs = Math.round(Math.max(limits.fromMs, Math.min(range.fromMs, limits.toMs - lengthMs)));
  return { fromMs, toMs: fromMs + Math.round(lengthMs) };
}
