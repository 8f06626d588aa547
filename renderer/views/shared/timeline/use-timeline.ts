/** Reads the lanes of a failure. The account and the timeline show the same response, so they always agree. */
import { useEffect } from 'react';
import type { FailureAccount } from '#api/history/accounts.ts';
import { returnMsMax } from '#api/history/timeline.ts';
import { selectIsPractice } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useLastKnown } from '../commands/use-last-known.ts';
import { useQuery } from '../commands/use-query.ts';

const pollMs = { failure: 500, busy: 2_000, idle: 10_000 } as const;

/** The number of applications that have a lane of their own. */
export const clientLanes = 4;

export type FailureTimeline = ReturnType<typeof useTimeline>;

/** Without a failure, they show the recent past, or in a drill and on a connection the failure that was observed. */
export function useTimeline(failure: FailureAccount | undefined) {
  const isPractice = useSelect(selectIsPractice);
  const endedAtMs = failure?.account.endedAtMs ?? 0;
  const period = useSelect(({ workload, ensemble, nowMs }) => {
    const isHealthy = ensemble.view?.health.level === 'healthy';
    if (isPractice ? failure?.account.isChanging : ensemble.view !== null && !isHealthy) return 'failure';
    // The return of a client causes no event.
    return workload.view?.state === 'running' || !isHealthy || nowMs - endedAtMs < returnMsMax
      ? 'busy'
      : 'idle';
  });
  const id = failure?.id ?? null;
  const { query, refetch } = useQuery(
    'lanes.read',
    { failure: id, fromMs: null, toMs: null, clients: clientLanes, isFitted: true },
    { everyMs: pollMs[period] },
  );
  const lastEvent = useSelect(({ eventList }) => (period === 'failure' ? 0 : eventList.last));
  useEffect(() => {
    if (lastEvent > 0) refetch();
  }, [lastEvent, refetch]);
  const lanes = query.last?.value;
  return {
    id,
    /** Undefined until the response for this failure has arrived. */
    lanes,
    /** Until then, these are the lanes of the previous failure. */
    lastKnown: useLastKnown(lanes),
    originMs: failure?.atMs ?? lanes?.observed?.fromMs ?? null,
    error: query.kind === 'failed' ? query.failure : null,
  };
}
