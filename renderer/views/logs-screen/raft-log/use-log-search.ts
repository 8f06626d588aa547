/** Incremental, cancellable search of one member's log, from newest to oldest. */

import { useCallback, useEffect, useRef, useState } from 'react';
import type { IndexRange, LogSearchResult } from '#api/history/log.ts';
import { rangesOf } from '#api/history/log-ranges.ts';
import type { Failure } from '#renderer/store/failure.ts';
import { type LogCriteria, toLogFilter } from '#renderer/store/log-criteria.ts';
import { selectIsLive } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';

/** Number of matches to find before pausing. */
const pageSize = 200;
/** Poll interval for new matches in follow mode. */
const followMs = 1_000;

export type FoundEntry = LogSearchResult['entries'][number];

export interface LogSearchState {
  /** Newest first. */
  readonly found: readonly FoundEntry[];
  /** The member being searched. Null until the first response. */
  readonly member: number | null;
  /** The indexes in that member's log. */
  readonly ranges: readonly IndexRange[];
  /** Lowest index scanned so far. */
  readonly scannedFrom: number | null;
  readonly kind: 'searching' | 'stopped' | 'complete' | 'failed';
  readonly failure: Failure | null;
}

const initialState: LogSearchState = {
  found: [],
  member: null,
  ranges: [],
  scannedFrom: null,
  kind: 'searching',
  failure: null,
};

export function useLogSearch(
  query: LogCriteria,
  { member, following }: { readonly member: number | null; readonly following: boolean },
) {
  const { sendCommand } = useOperations();
  const live = useSelect(selectIsLive);
  const [state, setState] = useState(initialState);
  const latest = useRef(state);
  /** Incremented per search, so that stale responses are ignored. */
  const generation = useRef(0);
  /** Entries after this index were not applied yet and may change, so they are scanned again. */
  const appliedIndex = useRef(0);

  const update = useCallback((next: LogSearchState) => {
    latest.current = next;
    setState(next);
  }, []);

  const search = useCallback(async () => {
    generation.current += 1;
    const startedGeneration = generation.current;
    const targetCount = latest.current.found.length + pageSize;
    update({ ...latest.current, kind: 'searching', failure: null });
    while (latest.current.found.length < targetCount) {
      const { scannedFrom, member: searchedMember } = latest.current;
      const from = scannedFrom === null ? null : scannedFrom - 1;
      const response = await sendCommand('log.search', {
        member: member ?? searchedMember,
        filter: toLogFilter(query),
        from,
        direction: 'older',
        data: false,
        count: pageSize,
      });
      if (generation.current !== startedGeneration) return;
      if (!response.ok) return update({ ...latest.current, kind: 'failed', failure: response.error });
      if (scannedFrom === null) appliedIndex.current = response.value.applied;
      const { next, entries, ...marks } = response.value;
      const found = [...latest.current.found, ...entries];
      const oldest = next === null ? marks.first : next + 1;
      const ranges = rangesOf(marks);
      update({ ...latest.current, member: marks.member, ranges, found, scannedFrom: oldest });
      if (next === null) return update({ ...latest.current, kind: 'complete' });
    }
    update({ ...latest.current, kind: 'stopped' });
  }, [sendCommand, member, query, update]);

  const pollNewEntries = useCallback(async () => {
    const startedGeneration = generation.current;
    const from = appliedIndex.current + 1;
    const { member: searchedMember, scannedFrom } = latest.current;
    if (searchedMember === null || scannedFrom === null) return;
    const response = await sendCommand('log.search', {
      member: member ?? searchedMember,
      filter: toLogFilter(query),
      from,
      direction: 'newer',
      data: false,
      count: pageSize,
    });
    if (!response.ok || generation.current !== startedGeneration) return;
    const { entries, next, applied, last } = response.value;
    const older = latest.current.found.filter(({ index }) => index < from);
    appliedIndex.current = Math.min(applied, next === null ? last : next - 1);
    const found = [...entries.toReversed(), ...older];
    update({ ...latest.current, ranges: rangesOf(response.value), found });
  }, [sendCommand, member, query, update]);

  useEffect(() => {
    if (!live) return;
    update(initialState);
    void search();
    return () => {
      generation.current += 1;
    };
  }, [live, search, update]);

  const follows = live && following && state.kind !== 'searching' && state.kind !== 'failed';
  useEffect(() => {
    if (!follows) return;
    const timer = setInterval(() => void pollNewEntries(), followMs);
    return () => clearInterval(timer);
  }, [follows, pollNewEntries]);

  const stop = useCallback(() => {
    generation.current += 1;
    update({ ...latest.current, kind: 'stopped' });
  }, [update]);
  return { state, more: search, stop };
}
