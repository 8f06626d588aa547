/** Tracks active faults and cut links. */
import { useEffect } from 'react';
import type { FaultRecord } from '#api/faults/faults.ts';
import { cutPairs, selectMembers } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useQuery } from '../shared/commands/use-query.ts';

/** Events trigger a refresh. Polling catches faults that end without an event. */
const everyMs = 10_000;

const faultEventPattern = /^(fault|healed)/;

export interface ActiveFaultState {
  readonly faults: readonly FaultRecord[];
  /** Number of member pairs with a cut link. Zero while any fault is listed, to avoid double counting. */
  readonly cuts: number;
}

export function useActiveFaults(): ActiveFaultState {
  const { query, refetch } = useQuery('fault.list', {}, { everyMs });
  const newest = useSelect(
    ({ eventList }) => eventList.events.findLast(({ kind }) => faultEventPattern.test(kind))?.sequence ?? 0,
  );
  const cuts = useSelect((state) => cutPairs(selectMembers(state)));
  // biome-ignore lint/correctness/useExhaustiveDependencies: refetch after a fault event or link cut.
  useEffect(() => {
    refetch();
  }, [newest, cuts]);
  const faults = (query.last?.value ?? []).filter(({ state }) => state !== 'healed');
  return { faults, cuts: faults.length === 0 ? cuts : 0 };
}
