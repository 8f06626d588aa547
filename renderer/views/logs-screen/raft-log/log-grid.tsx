// biome-ignore-all lint/a11y/useSemanticElements: virtualized rows need absolute positioning, which tables lack.
// biome-ignore-all lint/a11y/useFocusableInteractive: the grid keeps focus and uses aria-activedescendant.
/** Virtualized log grid with one row per index and one column per member. */

import { useVirtualizer } from '@tanstack/react-virtual';
import { type KeyboardEvent, memo, useCallback, useEffect, useId, useRef } from 'react';
import { countBelow, indexAt } from '#api/history/log-ranges.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { ConflictingTail } from '#renderer/store/conflicting-tails.ts';
import { chunkSize } from '#renderer/store/log.ts';
import { selectLogColumns } from '#renderer/store/log-columns.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useRowHeight } from '#renderer/ui/use-row-height.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { LogHeader } from './log-header.tsx';
import { LogRow } from './log-row.tsx';
import type { LogRange } from './log-rows.ts';
import { useLogFormat } from './use-log-format.ts';

const pageRows = 15;
const overscan = 4;
/** Scrolling more rows than this between renders switches to cheaper plain-text cells. */
const fastScrollRows = 8;
const endTolerancePx = 8;

interface LogGridProps {
  readonly range: LogRange;
  readonly selected: number | null;
  readonly tails: ReadonlyMap<number, ConflictingTail>;
  readonly onVisibleRange: (first: number, last: number) => void;
}

export const LogGrid = memo(function LogGrid(props: LogGridProps) {
  const { range, selected, onVisibleRange } = props;
  const t = useTranslate();
  const { dispatch, navigate, replace } = useOperations();
  const id = useId();
  const { indexWidth } = useLogFormat();
  const scroller = useRef<HTMLDivElement>(null);
  const members = useSelect(selectLogColumns);
  const following = useSelect((state) => state.log.following);
  const rowHeight = useRowHeight(1.625);
  const headerHeight = useRowHeight(3.5);
  const rows = useVirtualizer({
    count: range.count,
    getScrollElement: () => scroller.current,
    estimateSize: () => rowHeight,
    scrollMargin: headerHeight,
    scrollPaddingStart: headerHeight,
    overscan,
  });
  const visible = rows.getVirtualItems();
  useChunkLoading(range, visible[0]?.index ?? 0, visible.at(-1)?.index ?? 0);
  // Excludes overscan rows.
  const top = rows.range?.startIndex ?? 0;
  const bottom = rows.range?.endIndex ?? 0;
  const first = indexAt(range.ranges, top);
  const last = indexAt(range.ranges, bottom);
  useEffect(() => {
    onVisibleRange(first, last);
  }, [onVisibleRange, first, last]);
  const isFast = useFastScroll(rows.isScrolling, range.firstRow + top);
  const select = useCallback((index: number) => navigate({ screen: 'log', index, member: null }), [navigate]);

  // biome-ignore lint/correctness/useExhaustiveDependencies: scroll when a new entry arrives.
  useEffect(() => {
    if (following) scroller.current?.scrollTo({ top: scroller.current.scrollHeight });
  }, [following, range]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: scroll only when the selection changes.
  useEffect(() => {
    if (selected === null) return;
    const row = countBelow(range.ranges, selected);
    // Nearby rows are scrolled just into view; distant rows are centred.
    rows.scrollToIndex(row, { align: visible.some(({ index }) => index === row) ? 'auto' : 'center' });
  }, [selected]);

  function handleKeyDown(event: KeyboardEvent): void {
    const index = indexForKey(event.key, range, selected);
    if (index !== null) event.preventDefault();
    const clearsSelection = event.key === 'Escape' && selected !== null;
    if (index !== null || clearsSelection) replace({ screen: 'log', index, member: null });
  }

  // Row keys wrap around so that React reuses DOM nodes, which is cheaper than creating them.
  const rowPoolSize = Math.ceil((rows.scrollRect?.height ?? 0) / rowHeight) + 1 + 2 * overscan;
  const columns = `${indexWidth} repeat(${members.length}, minmax(11rem, 1fr))`;
  return (
    <div
      ref={scroller}
      role="grid"
      tabIndex={0}
      aria-label={t('log.grid')}
      aria-rowcount={range.firstRow + range.count - 1}
      aria-activedescendant={selected === null ? undefined : `${id}-${selected}`}
      onKeyDown={handleKeyDown}
      onScroll={({ currentTarget: grid }) => {
        const atEnd = grid.scrollHeight - grid.scrollTop - grid.clientHeight < endTolerancePx;
        if (following && !atEnd) dispatch({ kind: 'log.followed', following: false });
      }}
      className="min-w-0 grow overflow-auto -outline-offset-2"
    >
      <div className="w-full min-w-min" style={{ height: rows.getTotalSize() + headerHeight }}>
        <LogHeader columns={columns} height={headerHeight} />
        <div className="relative" role="rowgroup">
          {visible.map(({ index, start }) => (
            <LogRow
              key={(range.firstRow + index) % Math.max(rowPoolSize, visible.length)}
              gridId={id}
              index={indexAt(range.ranges, index)}
              rowNumber={range.firstRow + index}
              columns={columns}
              top={start - headerHeight}
              height={rowHeight}
              selected={indexAt(range.ranges, index) === selected}
              tails={props.tails}
              plain={isFast}
              onSelect={select}
            />
          ))}
        </div>
      </div>
    </div>
  );
});

/** True from the moment scrolling becomes too fast to read until it stops. */
function useFastScroll(scrolling: boolean, top: number): boolean {
  const previous = useRef({ top, isFast: false });
  const { current } = previous;
  const isFast = scrolling && (current.isFast || Math.abs(top - current.top) > fastScrollRows);
  useEffect(() => {
    previous.current = { top, isFast };
  });
  return isFast;
}

const steps: Readonly<Record<string, number>> = {
  ArrowDown: 1,
  ArrowUp: -1,
  PageDown: pageRows,
  PageUp: -pageRows,
};

/** Returns null for keys that do not navigate. */
function indexForKey(key: string, range: LogRange, selected: number | null): number | null {
  if (key === 'Home') return indexAt(range.ranges, 0);
  if (key === 'End') return indexAt(range.ranges, range.count - 1);
  const step = steps[key];
  if (step === undefined) return null;
  return indexAt(range.ranges, (selected === null ? range.count : countBelow(range.ranges, selected)) + step);
}

/** Loads the chunks of the visible rows and prefetches one more in each direction. */
function useChunkLoading({ ranges }: LogRange, firstRow: number, lastRow: number): void {
  const { loadLog } = useOperations();
  const log = useSelect((state) => state.log);
  useEffect(() => {
    const chunks = new Set<number>();
    for (let row = firstRow - chunkSize; row <= lastRow + chunkSize; row += 1)
      chunks.add(Math.floor(indexAt(ranges, row) / chunkSize));
    for (const member of log.members.keys()) for (const chunk of chunks) loadLog(member, chunk);
  }, [log, ranges, firstRow, lastRow, loadLog]);
}
