/** States over time, in lanes with marks. The track is a slider, and a screen reader also gets the data as text. */
import {
  type KeyboardEvent,
  memo,
  type PointerEvent,
  type RefObject,
  useEffect,
  useMemo,
  useRef,
} from 'react';
import type { TimeRange } from '../chart-model.ts';
import { useRowHeight } from '../use-row-height.ts';
import { useSize } from '../use-size.ts';
import { LaneAxis } from './lane-axis.tsx';
import { positionOf, type Scale, ticksOf, timeAt } from './lane-layout.ts';
import type { LaneData } from './lane-model.ts';
import { LaneNames, LaneRows } from './lane-rows.tsx';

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

export function LaneChart(props: {
  readonly label: string;
  readonly data: LaneData;
  readonly range: TimeRange;
  /** The axis counts from this time. With null, it shows the time of day. */
  readonly originMs: number | null;
  /** Formats a time of day to the millisecond. */
  readonly clock: (atMs: number) => string;
  readonly cursor?: LaneCursor | undefined;
  readonly zoom?: LaneZoom;
}) {
  const { data, range, cursor, zoom, clock } = props;
  const track = useRef<HTMLDivElement>(null);
  const { width } = useSize(track);
  const rem = useRowHeight(1);
  const { fromMs, toMs } = range;
  const scale = useMemo(() => ({ fromMs, toMs, width, rem }), [fromMs, toMs, width, rem]);
  useWheel(track, scale, zoom);
  const cursorMs = cursor?.atMs ?? null;
  const hasCursor = cursorMs !== null && cursorMs >= fromMs && cursorMs <= toMs;
  return (
    <figure aria-label={props.label} className="flex grow gap-2 text-2xs">
      <div aria-hidden className="flex w-[clamp(4.5rem,11%,10rem)] shrink-0 flex-col pt-8.5">
        <LaneNames lanes={data.lanes} />
      </div>
      <div
        ref={track}
        {...(cursor && sliderProps(scale, cursor, zoom))}
        className="relative isolate flex min-w-0 grow rounded-xs select-none [[role=slider]]:cursor-col-resize [[role=slider]]:touch-pan-y"
      >
        <div aria-hidden className="flex grow flex-col overflow-x-clip pt-8.5">
          <LaneAxis scale={scale} marks={data.marks} originMs={props.originMs} clock={clock} />
          <LaneRows scale={scale} {...data} />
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
      <TextForm data={data} clock={clock} />
    </figure>
  );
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
      const mark = (event.target as Element).closest('[data-mark]')?.getAttribute('data-mark');
      seekSoon(mark ? Number(mark) : timeOf(event));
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

/** Laying out a longer text takes several frames. A zoom reads a shorter range, which shows the rest. */
const textItemsMax = 30;

function listText<Item>(items: readonly Item[], textOf: (item: Item) => string, separator: string): string {
  const texts = items.slice(0, textItemsMax).map(textOf);
  return [...texts, ...(items.length > textItemsMax ? ['…'] : [])].join(separator);
}

const TextForm = memo(function TextForm(props: {
  readonly data: LaneData;
  readonly clock: (atMs: number) => string;
}) {
  const { data, clock } = props;
  return (
    <ul className="sr-only">
      {data.marks.length > 0 && (
        <li>{listText(data.marks, ({ atMs, text }) => `${clock(atMs)} ${text}`, ' ')}</li>
      )}
      {data.lanes.map(({ key, name, spans }) => (
        <li
          key={key}
        >{`${name}: ${listText(spans, ({ fromMs, label }) => `${clock(fromMs)} ${label}`, '; ')}`}</li>
      ))}
    </ul>
  );
});
