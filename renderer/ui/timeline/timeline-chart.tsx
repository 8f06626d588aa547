/** States over time, in lanes with marks. The track is a slider, and a screen reader also gets the data as text. */
import {
  type CSSProperties,
  createElement,
  type KeyboardEvent,
  memo,
  type PointerEvent,
  type ReactNode,
  type RefObject,
  useEffect,
  useMemo,
  useRef,
} from 'react';
import {
  type CreateElement,
  drawIcon,
  drawLegend,
  drawNames,
  drawTrack,
  laneTexts,
} from '#api/timeline/draw-timeline.ts';
import { positionOf, type Scale, ticksOf, timeAt } from '#api/timeline/lane-layout.ts';
import type { TimelineData } from '#api/timeline/lane-model.ts';
import { type IconName, laneStyle } from '#api/timeline/lane-style.ts';
import type { TimeRange } from '../chart-model.ts';
import { useRowHeight } from '../use-row-height.ts';
import { useSize } from '../use-size.ts';

const element: CreateElement<ReactNode> = createElement;
const markRows = 2;

export interface LaneCursor {
  readonly label: string;
  /** The position, for screen readers. */
  readonly text: string;
  /** Null hides the cursor. The keys then move it from the end of the range. */
  readonly atMs: number | null;
  /** Null stands for the End key. */
  readonly onSeek: (atMs: number | null) => void;
}

export interface LaneZoom {
  /** Multiplies the length of the range. */
  readonly onZoom: (factor: number, aroundMs: number) => void;
  readonly onPan: (byMs: number) => void;
}

/** One key press or button multiplies or divides the length of the range by this. */
export const zoomFactor = 4;

export function TimelineChart(props: {
  readonly label: string;
  readonly data: TimelineData;
  readonly range: TimeRange;
  /** The axis counts from this time. With null, it shows the time of day. */
  readonly originMs: number | null;
  /** Formats a time of day to the millisecond. */
  readonly clock: (atMs: number) => string;
  readonly cursor?: LaneCursor | undefined;
  readonly zoom?: LaneZoom;
  /** The address to which the name of a lane leads. */
  readonly linkOf?: ((laneKey: string) => string | null) | undefined;
  /** Called for a click on a mark, in a chart without a cursor. */
  readonly onMark?: (atMs: number) => void;
}) {
  const { data, range, cursor, zoom, clock, originMs } = props;
  const track = useRef<HTMLDivElement>(null);
  const { width } = useSize(track);
  const rem = useRowHeight(1);
  const { fromMs, toMs } = range;
  const scale = useMemo(() => ({ fromMs, toMs, width, rem }), [fromMs, toMs, width, rem]);
  useWheel(track, scale, zoom);
  const cursorMs = cursor?.atMs ?? null;
  const hasCursor = cursorMs !== null && cursorMs >= fromMs && cursorMs <= toMs;
  // The cursor moves in every frame of a replay.
  const drawn = useMemo(
    () => drawTrack(element, data, { scale, markRows, origin: originMs ?? clock }),
    [data, scale, originMs, clock],
  );
  return (
    <figure aria-label={props.label} className="ln" style={{ '--mark-rows': markRows } as CSSProperties}>
      <LaneStyle />
      <div aria-hidden className="ln-names">
        {drawNames(withLinks(props.linkOf), data)}
      </div>
      <div
        ref={track}
        {...(props.onMark && markProps(props.onMark))}
        {...(cursor && sliderProps(scale, cursor, zoom))}
        className="flex min-w-0 rounded-xs select-none [[role=slider]]:cursor-col-resize [[role=slider]]:touch-pan-y"
      >
        <div aria-hidden className="ln-track">
          {drawn}
          {/* The cursor is always mounted and is positioned with a transform, which avoids a reflow. */}
          <span
            className="pointer-events-none absolute top-6 bottom-0 left-0 z-4 -ml-px w-0.5 bg-ink before:absolute before:-left-1 before:size-2.5 before:rounded-full before:bg-ink"
            style={{
              opacity: hasCursor ? 1 : 0,
              transform: `translateX(${hasCursor ? positionOf(scale, cursorMs) : 0}px)`,
            }}
          />
        </div>
      </div>
      <div aria-hidden className="ln-legend">
        {drawLegend(element, data)}
      </div>
      <TextForm data={data} clock={clock} />
    </figure>
  );
}

/** The names are hidden from screen readers, so their links are no stops of the Tab key. */
function withLinks(linkOf: ((laneKey: string) => string | null) | undefined): CreateElement<ReactNode> {
  return (tag, attributes, ...children) => {
    const href = attributes.key === undefined ? null : (linkOf?.(String(attributes.key)) ?? null);
    if (href === null) return element(tag, attributes, ...children);
    const className = `${attributes.className} hover:underline`;
    return createElement('a', { ...attributes, className, href, tabIndex: -1 }, ...children);
  };
}

/** React adds the style sheet to the page only once. */
function LaneStyle() {
  return (
    <style href="lanes" precedence="default">
      {laneStyle}
    </style>
  );
}

/** An icon of the timeline, for the texts that refer to it. */
export function LaneIcon({ icon, tone }: { readonly icon: IconName; readonly tone: string }) {
  return (
    <span aria-hidden className="flex h-4 shrink-0 items-center" style={{ color: `var(--${tone})` }}>
      <LaneStyle />
      {drawIcon(element, icon)}
    </span>
  );
}

function markTime({ target }: PointerEvent): number | null {
  const time = (target as Element).closest('[data-mark]')?.getAttribute('data-mark');
  return time ? Number(time) : null;
}

function markProps(onMark: (atMs: number) => void) {
  return {
    onPointerDown(event: PointerEvent) {
      const atMs = markTime(event);
      if (atMs !== null) onMark(atMs);
    },
  };
}

function sliderProps(scale: Scale, { label, text, atMs, onSeek }: LaneCursor, zoom: LaneZoom | undefined) {
  const { fromMs, toMs } = scale;
  const nowMs = Math.min(toMs, Math.max(fromMs, atMs ?? toMs));
  const timeOf = ({ clientX, currentTarget }: PointerEvent) =>
    timeAt(scale, clientX - currentTarget.getBoundingClientRect().left);
  // A pointer event forces a reflow. The seek is deferred so that rendering runs in a separate task.
  const seekSoon = (targetMs: number) => setTimeout(() => onSeek(targetMs));

  function moveTo(targetMs: number): void {
    const beyondMs = Math.min(0, targetMs - fromMs) + Math.max(0, targetMs - toMs);
    if (beyondMs !== 0) zoom?.onPan(beyondMs);
    onSeek(zoom === undefined ? targetMs - beyondMs : targetMs);
  }

  function onKeyDown(event: KeyboardEvent): void {
    const stepMs = Math.min(1_000, ticksOf(scale, 0).stepMs / 5) * (event.shiftKey ? 10 : 1);
    const zoomIn = zoom && (() => zoom.onZoom(1 / zoomFactor, nowMs));
    const actions: Readonly<Record<string, (() => void) | undefined>> = {
      ArrowLeft: () => moveTo(nowMs - stepMs),
      ArrowDown: () => moveTo(nowMs - stepMs),
      ArrowRight: () => moveTo(nowMs + stepMs),
      ArrowUp: () => moveTo(nowMs + stepMs),
      PageDown: () => moveTo(nowMs - (toMs - fromMs)),
      PageUp: () => moveTo(nowMs + (toMs - fromMs)),
      Home: () => onSeek(fromMs),
      End: () => onSeek(null),
      '+': zoomIn,
      '=': zoomIn,
      '-': zoom && (() => zoom.onZoom(zoomFactor, nowMs)),
    };
    const action = actions[event.key];
    if (action === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    action();
  }

  return {
    role: 'slider',
    tabIndex: 0,
    'aria-label': label,
    'aria-valuemin': Math.round(fromMs),
    'aria-valuemax': Math.round(toMs),
    'aria-valuenow': Math.round(nowMs),
    'aria-valuetext': text,
    onKeyDown,
    onPointerDown(event: PointerEvent) {
      if (event.button !== 0) return;
      event.currentTarget.setPointerCapture(event.pointerId);
      seekSoon(markTime(event) ?? timeOf(event));
    },
    onPointerMove(event: PointerEvent) {
      if (event.currentTarget.hasPointerCapture(event.pointerId)) seekSoon(timeOf(event));
    },
  };
}

/** Ctrl with the wheel, or a pinch, zooms. A horizontal scroll pans. React's own listener could not cancel them. */
function useWheel(track: RefObject<HTMLElement | null>, scale: Scale, zoom: LaneZoom | undefined): void {
  useEffect(() => {
    const element = track.current;
    if (element === null || zoom === undefined) return;
    const handleWheel = (event: WheelEvent) => {
      const { deltaX, deltaY, clientX } = event;
      const isZoom = event.ctrlKey || event.metaKey;
      if (!isZoom && Math.abs(deltaX) <= Math.abs(deltaY)) return;
      event.preventDefault();
      if (isZoom)
        zoom.onZoom(2 ** (deltaY / 120), timeAt(scale, clientX - element.getBoundingClientRect().left));
      else zoom.onPan((deltaX / scale.width) * (scale.toMs - scale.fromMs));
    };
    element.addEventListener('wheel', handleWheel, { passive: false });
    return () => element.removeEventListener('wheel', handleWheel);
  }, [track, scale, zoom]);
}

const TextForm = memo(function TextForm(props: {
  readonly data: TimelineData;
  readonly clock: (atMs: number) => string;
}) {
  return (
    <ul className="sr-only">
      {laneTexts(props.data, props.clock).map((text, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: two clients can have the same name and the same spans.
        <li key={index}>{text}</li>
      ))}
    </ul>
  );
});
