/** Loads a bounded range of process log entries and extends it in either direction. */
import { useEffect, useMemo, useRef, useState } from 'react';
import {
  type ProcessLogPage,
  type ProcessLogQuery,
  processLogPageEntriesMax,
} from '#api/history/process-logs.ts';
import type { Failure } from '#renderer/store/failure.ts';
import { selectIsLive } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { withoutProbes } from './probe-entries.ts';

const pageEntries = 200;
const entriesMax = 2_000;
/** This many hidden probes count as one loaded entry, so that loading ends in a log that has nothing else. */
const probesPerEntry = 100;
const followPeriodMs = 500;

type Direction = 'older' | 'newer';

interface LoadedRange {
  /** Oldest first. Pages are dropped whole, because cursors exist only at their boundaries. */
  readonly pages: readonly ProcessLogPage[];
  readonly hasOlder: boolean;
  /** How many older entries are still to be loaded. */
  readonly wanted: number;
  /** The number of entries of monitoring probes that were read and left out. */
  readonly hidden: number;
}

/** `filter` must not change: remount the component instead. */
export function useProcessLog(filter: ProcessLogQuery, following: boolean, hidesProbes: boolean) {
  const { sendCommand } = useOperations();
  const live = useSelect(selectIsLive);
  const query = useRef(filter);
  const [range, setRange] = useState<LoadedRange>({
    pages: [],
    hasOlder: true,
    wanted: pageEntries,
    hidden: 0,
  });
  const [failure, setFailure] = useState<Failure | null>(null);
  const { pages, hasOlder } = range;
  const isLoading = hasOlder && range.wanted > 0;

  // Each response changes `pages`, which schedules the next request.
  useEffect(() => {
    if (!live || failure !== null || !(isLoading || following)) return;
    const direction = isLoading ? 'older' : 'newer';
    const edge = pages.at(isLoading ? 0 : -1);
    let isCurrent = true;
    const load = async () => {
      const response = await sendCommand('processLog.read', {
        ...query.current,
        direction,
        cursor: edge?.[direction],
        limit: hidesProbes ? processLogPageEntriesMax : pageEntries,
      });
      if (!isCurrent) return;
      if (!response.ok) return setFailure(response.error);
      const read = response.value;
      const page = hidesProbes ? { ...read, entries: [...withoutProbes(read.entries)] } : read;
      const hidden = read.entries.length - page.entries.length;
      setRange((current) => addPage(current, { page, hidden }, direction));
    };
    const timer = setTimeout(() => void load(), isLoading || edge?.hasMore ? 0 : followPeriodMs);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [live, failure, isLoading, following, hidesProbes, pages, sendCommand]);

  return {
    entries: useMemo(() => pages.flatMap(({ entries }) => entries), [pages]),
    members: pages.at(-1)?.members,
    hidden: range.hidden,
    hasOlder,
    isLoading,
    failure,
    retry: () => setFailure(null),
    loadOlder: () => setRange((current) => ({ ...current, wanted: pageEntries })),
  };
}

function addPage(
  range: LoadedRange,
  read: { readonly page: ProcessLogPage; readonly hidden: number },
  direction: Direction,
): LoadedRange {
  const { page } = read;
  const hidden = range.hidden + read.hidden;
  const isOlder = direction === 'older';
  const all = isOlder ? [page, ...range.pages] : [...range.pages, page];
  // Empty pages are needed only at the ends, for their cursors.
  const pages = all.filter(
    ({ entries }, index) => entries.length > 0 || index === 0 || index === all.length - 1,
  );
  let count = pages.reduce((sum, { entries }) => sum + entries.length, 0);
  const isFull = count > entriesMax;
  while (count > entriesMax) count -= (isOlder ? pages.pop() : pages.shift())?.entries.length ?? count;
  if (isOlder)
    return {
      pages,
      hidden,
      hasOlder: page.hasMore,
      wanted: range.wanted - page.entries.length - read.hidden / probesPerEntry,
    };
  return { pages, hidden, hasOlder: range.hasOlder || isFull, wanted: 0 };
}
