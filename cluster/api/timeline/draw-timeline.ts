/**
 * Draws a timeline. The console passes React's `createElement`, and a saved report a function that writes HTML, so
 * both get the same elements. `lane-style.ts` has their classes.
 */
import { divideLabel } from './distinct-label.ts';
import {
  isInterruption,
  labelWidth,
  mergeCrowded,
  offsetText,
  type PlacedMark,
  type PlacedSpan,
  placeMarks,
  placeSpans,
  positionOf,
  type Scale,
  ticksOf,
} from './lane-layout.ts';
import type { Lane, TimelineData } from './lane-model.ts';
import { type IconName, iconPaths, markStyles, type SpanStyle, spanStyles } from './lane-style.ts';

export interface Attributes {
  readonly key?: string | number;
  readonly className?: string;
  readonly title?: string;
  readonly viewBox?: string;
  readonly d?: string;
  readonly 'data-mark'?: number;
  readonly 'data-lane'?: string;
  /** A number is in pixels. */
  readonly style?: Readonly<Record<string, string | number | undefined>>;
}

export type CreateElement<Element> = (
  tag: string,
  attributes: Attributes,
  ...children: (Element | string | null | readonly Element[])[]
) => Element;

export interface Axis {
  readonly scale: Scale;
  /** The number of rows for the labels of the marks. */
  readonly markRows: number;
  /** The axis counts from this time. A function formats the time of day instead, to the millisecond. */
  readonly origin: number | ((atMs: number) => string);
}

/** A pattern or a pale colour cannot be seen in a span that is narrower than this. */
const solidWidthMax = 6;
const iconWidthMin = 16;

const rowClass = (lanes: readonly Lane[], index: number) =>
  index > 0 && lanes[index - 1]?.group !== lanes[index]?.group ? 'ln-row ln-first' : 'ln-row';

export function drawIcon<Element>(h: CreateElement<Element>, icon: IconName): Element {
  return h('svg', { className: 'ln-icon', viewBox: '0 0 24 24' }, h('path', { d: iconPaths[icon] }));
}

export function drawNames<Element>(h: CreateElement<Element>, { lanes }: TimelineData): readonly Element[] {
  const names = lanes.map(({ name }) => name);
  return lanes.map(({ key, name, group }, index) => {
    const { head, distinct, tail } = divideLabel(name, group === 'client' ? names : []);
    return h(
      'div',
      { key, title: name, className: rowClass(lanes, index) },
      h('span', { className: 'ln-text' }, head),
      distinct === '' ? null : h('span', { className: 'ln-distinct' }, distinct),
      tail === '' ? null : h('span', { className: 'ln-text' }, tail),
    );
  });
}

/** Explains the styles that occur. */
export function drawLegend<Element>(
  h: CreateElement<Element>,
  { lanes, localize }: TimelineData,
): readonly Element[] {
  const used = new Set(lanes.flatMap(({ spans }) => spans.map(({ style }) => style)));
  return (Object.keys(spanStyles) as SpanStyle[])
    .filter((style) => used.has(style))
    .map((style) => {
      const look = spanStyles[style];
      // The edge of the sample shows the colour that a narrow span takes.
      const edge = 'solid' in look ? { borderLeft: `3px solid var(--${look.solid})` } : {};
      return h(
        'span',
        { key: style },
        h('i', { className: `ln-${style}`, style: edge }),
        localize(look.meaning),
      );
    });
}

/** The ticks, the marks and the lanes. */
export function drawTrack<Element>(
  h: CreateElement<Element>,
  data: TimelineData,
  axis: Axis,
): readonly Element[] {
  const marks = placeMarks(axis.scale, data.marks, axis.markRows);
  return [
    ...drawTicks(h, data, axis),
    ...marks.flatMap((mark, index) => drawMark(h, mark, { ...axis, index })),
    ...drawRows(h, data, axis.scale),
  ];
}

function drawTicks<Element>(
  h: CreateElement<Element>,
  { localize }: TimelineData,
  { scale, origin }: Axis,
): readonly Element[] {
  const { stepMs, times } = ticksOf(scale, typeof origin === 'number' ? origin : 0);
  return times.map((atMs) => {
    const label =
      typeof origin === 'number'
        ? localize(offsetText(atMs - origin, stepMs))
        : origin(atMs).slice(0, stepMs < 1_000 ? 12 : 8);
    const left = positionOf(scale, atMs);
    const fits = left + labelWidth(scale, { label }) <= scale.width;
    return h('span', { key: `tick ${atMs}`, className: 'ln-tick', style: { left } }, fits ? label : null);
  });
}

function drawMark<Element>(
  h: CreateElement<Element>,
  { mark, x, label }: PlacedMark,
  { scale, markRows, index }: Axis & { readonly index: number },
): readonly Element[] {
  const { tone, icon, isMinor } = markStyles[mark.kind];
  const common = { title: mark.text, 'data-mark': mark.atMs };
  const color = `var(--${tone})`;
  const top = (label?.row ?? markRows - 0.4) * scale.rem;
  const extent = isMinor ? { height: markRows * scale.rem + 4 - top } : { bottom: '0.875rem' };
  const line = h('span', {
    ...common,
    key: `line ${index}`,
    className: 'ln-line',
    style: { color, left: x, top, ...extent },
  });
  if (label === null) return [line];
  // The width is an estimate, so it limits only a label that was shortened.
  const maxWidth = label.width < labelWidth(scale, { ...mark, icon }) ? label.width : undefined;
  // A label to the left of the mark is reversed, so that its icon stays next to the mark.
  const side = label.left < x ? { right: scale.width - x, flexDirection: 'row-reverse' } : { left: x + 1 };
  const style = { color, top, ...side, maxWidth, fontWeight: isMinor ? '400' : '600' };
  const text = label.width > scale.rem ? h('span', { className: 'ln-text' }, mark.label) : null;
  return [
    line,
    h('span', { ...common, key: `mark ${index}`, className: 'ln-mark', style }, drawIcon(h, icon), text),
  ];
}

function lookOf(style: SpanStyle, isNarrow: boolean) {
  const look = spanStyles[style];
  return {
    zIndex: isInterruption({ style }) ? '1' : undefined,
    ...(isNarrow && 'solid' in look && { background: `var(--${look.solid})` }),
  };
}

function drawRows<Element>(
  h: CreateElement<Element>,
  { lanes, marks }: TimelineData,
  scale: Scale,
): readonly Element[] {
  const rows = lanes.map(({ key, spans }) => ({ key, ...placeSpans(scale, spans, marks) }));
  const spanCount = rows.reduce((sum, { placed }) => sum + placed.length, 0);
  return rows.map(({ key, placed, callout }, index) => {
    const { separate, paths } = mergeCrowded(placed, spanCount);
    const merged = [...paths].map(([style, path]) =>
      h('span', {
        key: style,
        className: `ln-span ln-${style}`,
        style: { inset: 0, clipPath: `path('${path}')`, ...lookOf(style, true) },
      }),
    );
    const calloutStyle = callout && {
      color: `var(--${callout.span.style === 'slow' ? 'warn' : 'bad'})`,
      ...(callout.isAfter ? { left: callout.left } : { right: scale.width - callout.left - callout.width }),
    };
    return h(
      'div',
      { key, 'data-lane': key, className: rowClass(lanes, index) },
      merged,
      separate.map((span) => drawSpan(h, span)),
      calloutStyle &&
        h(
          'span',
          { className: 'ln-callout', style: calloutStyle },
          callout.isAfter ? `◂ ${callout.span.label}` : `${callout.span.label} ▸`,
        ),
    );
  });
}

function drawSpan<Element>(h: CreateElement<Element>, { span, left, width, label }: PlacedSpan): Element {
  const isNarrow = width < solidWidthMax;
  const padding = label && { paddingLeft: label.left + 5, paddingRight: width - label.left - label.width };
  return h(
    'span',
    {
      key: span.fromMs,
      title: span.label,
      className: `ln-span ln-${span.style}${label === null ? '' : ' ln-labelled'}`,
      style: { left, width: isNarrow ? width : width - 1, ...padding, ...lookOf(span.style, isNarrow) },
    },
    span.icon !== undefined && width >= iconWidthMin ? drawIcon(h, span.icon) : null,
    label && h('span', { className: 'ln-text' }, label.text),
  );
}

/** Laying out a longer text takes several frames. A zoom reads a shorter range, which shows the rest. */
const textItemsMax = 30;

/** The marks and each lane as a line of text, for screen readers. */
export function laneTexts(
  { marks, lanes }: TimelineData,
  clock: (atMs: number) => string,
): readonly string[] {
  const list = <Item>(items: readonly Item[], textOf: (item: Item) => string) => [
    ...items.slice(0, textItemsMax).map(textOf),
    ...(items.length > textItemsMax ? ['…'] : []),
  ];
  return [
    ...(marks.length === 0 ? [] : [list(marks, ({ atMs, text }) => `${clock(atMs)} ${text}`).join(' ')]),
    ...lanes.map(
      ({ name, spans }) =>
        `${name}: ${list(spans, ({ fromMs, label }) => `${clock(fromMs)} ${label}`).join('; ')}`,
    ),
  ];
}
