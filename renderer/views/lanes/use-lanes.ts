/** Reads the lanes of a failure or of the recent past, and keeps the range to which the user has zoomed. */
import { startTransition, useDeferredValue, useEffect, useMemo, useState } from 'react';
import type { FailureExplanation } from '../../../cluster/api/history/explanations.ts';
import type { Lanes, TimeRange } from '../../../cluster/api/history/lanes.ts';
import { selectIsPractice } from '../../store/selectors.ts';
import type { AppState } from '../../store/state.ts';
import { useSelect, useStore } from '../../store/store-context.tsx';
import { within, zoomed } from '../../ui/lanes/lane-layout.ts';
import { useLastKnown } from '../commands/use-last-known.ts';
import { useQuery } from '../commands/use-query.ts';

const pollMs = { failure: 500, busy: 2_000, idle: 10_000 } as const;
/** The wheel changes the range in every frame, so the server is asked only once it rests. */
const settleMs = 150;
/** A drill and a remote ensemble have no account, so their range begins shortly before the first warning of this recent time. */
const warningAgeMsMax = 600_000;
const warningMarginMs = 10_000;

function selectWarningMs({ timeline, nowMs }: AppState): number | null {
  const first = timeline.events.find(({ level, atMs }) => level !== 'info' && atMs > nowMs - warningAgeMsMax);
  return first === undefined ? null : first.atMs - warningMarginMs;
}

export type LanesHandle = ReturnType<typeof useLanes>;

/** `cursorMs` is the position of a replay. A link can put it outside the range, which then moves to it. */
export function useLanes(options: {
  readonly failure: FailureExplanation | undefined;
  readonly cursorMs: number | null;
  readonly isEnabled: boolean;
}) {
  const { failure, cursorMs, isEnabled } = options;
  const store = useStore();
  const id = failure?.id ?? null;
  const [choice, setChoice] = useState<{ id: number | null; range: TimeRange } | null>(null);
  const chosen = choice?.id === id ? choice.range : null;
  const asked = useSettled(chosen);
  const isPractice = useSelect(selectIsPractice);
  const warningMs = useSelect((state) => (isPractice ? null : selectWarningMs(state)));
  const isBusy = useSelect(
    ({ workload, ensemble }) =>
      workload.view?.state === 'running' || ensemble.view?.health.level !== 'healthy',
  );
  const [isOpenEnded, setOpenEnded] = useState(true);
  const period = failure?.account?.isChanging ? 'failure' : isBusy ? 'busy' : 'idle';
  const { query, refetch } = useQuery(
    'lanes.read',
    { failure: id, fromMs: asked?.fromMs ?? warningMs, toMs: asked?.toMs ?? null, clients: 4 },
    { everyMs: isOpenEnded || period === 'failure' ? pollMs[period] : null, isEnabled },
  );
  // Rendering is deferred so that it does not run in the same task as the validation of a large response.
  const lanes = useDeferredValue(useLastKnown(query.last?.value));
  const reachesPresent = lanes === undefined || lanes.toMs >= lanes.recorded.toMs;
  if (reachesPresent !== isOpenEnded) setOpenEnded(reachesPresent);
  const lastEvent = useSelect(({ timeline }) => (isEnabled && period !== 'failure' ? timeline.last : 0));
  useEffect(() => {
    if (lastEvent > 0) refetch();
  }, [lastEvent, refetch]);

  const fitted = useMemo(
    () => lanes && (isPractice && id === null ? afterStart(lanes) : lanes),
    [lanes, isPractice, id],
  );
  const range = chosen ?? fitted ?? null;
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
    else if (chosen === null && reachesPresent) choose({ fromMs: range.fromMs, toMs: range.toMs });
  }, [cursorMs, range === null]);
  const isLive = cursorMs === null;
  useEffect(() => {
    // The return to the live view renders the whole screen, so the lanes follow in a task of their own.
    if (isLive) startTransition(() => setChoice(null));
  }, [isLive]);

  return {
    lanes,
    range,
    failure: query.kind === 'failed' ? query.failure : null,
    reset: chosen === null ? null : () => choose(null),
    onPan: pan,
    onZoom: (factor: number, aroundMs: number) =>
      range && lanes && choose(zoomed(range, { factor, aroundMs, limits: limitsOf(lanes) })),
  };
}

/** The first election of a new ensemble is no failure, so the range begins after it. */
function afterStart({ fromMs, toMs, recorded, writes }: Lanes): TimeRange {
  const served = writes.find(({ state }) => state === 'available' || state === 'acknowledged');
  return { fromMs: fromMs <= recorded.fromMs && served !== undefined ? served.fromMs : fromMs, toMs };
}

function useSettled(range: TimeRange | null): TimeRange | null {
  const [settled, setSettled] = useState(range);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(range), settleMs);
    return () => clearTimeout(timer);
  }, [range]);
  return range && settled;
}
