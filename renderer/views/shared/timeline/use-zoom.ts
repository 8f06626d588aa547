/** Keeps the range to which the user has zoomed a timeline, and reads its lanes. */
import { startTransition, useEffect, useState } from 'react';
import type { Lanes, TimeRange } from '#api/history/timeline.ts';
import { within, zoomed } from '#api/timeline/lane-layout.ts';
import { useStore } from '#renderer/store/store-context.tsx';
import { useLastKnown } from '../commands/use-last-known.ts';
import { useQuery } from '../commands/use-query.ts';
import { clientLanes, type FailureTimeline } from './use-timeline.ts';

/** The wheel changes the range in every frame, so the server is asked only once it rests. */
const settleMs = 150;

export type TimelineHandle = ReturnType<typeof useZoom>;

/** `cursorMs` is the position of a replay. A link can put it outside the range, which then moves to it. */
export function useZoom(fitted: FailureTimeline, cursorMs: number | null) {
  const store = useStore();
  const { id, originMs } = fitted;
  const [choice, setChoice] = useState<{ id: number | null; range: TimeRange } | null>(null);
  const chosen = choice?.id === id ? choice.range : null;
  const asked = useSettled(chosen);
  const { query } = useQuery(
    'lanes.read',
    { failure: null, fromMs: asked?.fromMs ?? null, toMs: asked?.toMs ?? null, clients: clientLanes },
    { isEnabled: asked !== null },
  );
  const lanes = useLastKnown(chosen === null ? fitted.lastKnown : query.last?.value) ?? fitted.lastKnown;
  const range = chosen ?? (lanes && (originMs === null ? afterStart(lanes) : lanes)) ?? null;
  const choose = (next: TimeRange | null) => setChoice(next && { id, range: next });
  // The response for a range in the past is not polled, so its end of the record is not the present.
  const limitsOf = ({ recorded }: Lanes) => ({
    ...recorded,
    toMs: Math.max(recorded.toMs, store.getState().nowMs),
  });
  const pan = (byMs: number) =>
    range &&
    lanes &&
    choose(within({ fromMs: range.fromMs + byMs, toMs: range.toMs + byMs }, limitsOf(lanes)));
  // biome-ignore lint/correctness/useExhaustiveDependencies: only a move of the cursor moves the range.
  useEffect(() => {
    if (cursorMs === null || range === null) return;
    if (cursorMs < range.fromMs || cursorMs > range.toMs) pan(cursorMs - (range.fromMs + range.toMs) / 2);
    // The range must not move with the present while the user drags along it.
    else if (chosen === null) choose({ fromMs: range.fromMs, toMs: range.toMs });
  }, [cursorMs, range === null]);
  const isLive = cursorMs === null;
  useEffect(() => {
    // The return to the live view renders the whole screen, so the lanes follow in a task of their own.
    if (isLive) startTransition(() => setChoice(null));
  }, [isLive]);

  return {
    lanes,
    range,
    originMs,
    /** The lanes still show an earlier failure than the account. */
    isOutdated: chosen === null && fitted.lanes === undefined,
    error: fitted.error ?? (asked !== null && query.kind === 'failed' ? query.failure : null),
    reset: chosen === null ? null : () => choose(null),
    onPan: pan,
    onZoom: (factor: number, aroundMs: number) =>
      range && lanes && choose(zoomed(range, { factor, aroundMs, limits: limitsOf(lanes) })),
  };
}

/** The first election of a new ensemble is no failure, so the range begins with the lane of the writes. */
function afterStart({ fromMs, toMs, writes }: Lanes): TimeRange {
  return { fromMs: writes[0]?.fromMs ?? fromMs, toMs };
}

function useSettled(range: TimeRange | null): TimeRange | null {
  const [settled, setSettled] = useState(range);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(range), settleMs);
    return () => clearTimeout(timer);
  }, [range]);
  return range && settled;
}
