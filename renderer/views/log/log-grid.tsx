// biome-ignore-all lint/a11y/useSemanticElements: virtualized rows need absolute positioning, which tables lack.
// biome-ignore-all lint/a11y/useFocusableInteractive: the grid keeps focus and uses aria-activedescendant.
/** Virtualized log grid with one row per index and one column per member. */
import { useVirtualizer } from '@tanstack/react-virtual';
import { type KeyboardEvent, memo, useCallback, useEffect, useId, useRef } from 'react';
import { useTranslate } from '../../i18n/language-context.tsx';
import type { ConflictingTail } from '../../store/conflicting-tails.ts';
import { chunkSize } from '../../store/log.ts';
import { selectMembers } from '../../store/selectors.ts';
import { useSelect } from '../../store/store-context.tsx';
import { useRowHeight } from '../../ui/use-row-height.ts';
import { useOperations } from '../operations-context.tsx';
import { LogHeader } from './log-header.tsx';
import { LogRow } from './log-row.tsx';
import type { LogRange } from './log-rows.ts';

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
  const scroller = useRef<HTMLDivElement>(null);
  const members = useSelect(selectMembers);
  const following = useSelect((state) => state.log.following);
  const rowHeight = useRowHeight(1.625);
  const headerHeight = useRowHeight(3.5);
  const rows = useVirtualizer({
    count: range.to - range.from + 1,
    getScrollElement: () => scroller.current,
    estimateSize: () => rowHeight,
    scrollMargin: headerHeight,
    scrollPaddingStart: headerHeight,
    overscan,
  });
  const visible = rows.getVirtualItems();
  const first = range.from + (visible[0]?.index ?? 0);
  const last = range.from + (visible.at(-1)?.index ?? 0);
  useChunkLoading(first, last);
  // Excludes overscan rows.
  const top = range.from + (rows.range?.startIndex ?? 0);
  const bottom = range.from + (rows.range?.endIndex ?? 0);
  useEffect(() => onVisibleRange(top, bottom), [onVisibleRange, top, bottom]);
  const isFast = useFastScroll(rows.isScrolling, top);
  const select = useCallback((index: number) => navigate({ screen: 'log', index, member: null }), [navigate]);

  // biome-ignore lint/correctness/useExhaustiveDependencies: scroll when a new entry arrives.
  useEffect(() => {
    if (following) scroller.current?.scrollTo({ top: scroller.current.scrollHeight });
  }, [following, range.to]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: scroll only when the selection changes.
  useEffect(() => {
    if (selected !== null)
      rows.scrollToIndex(selected - range.from, { align: isNear(selected) ? 'auto' : 'center' });
  }, [selected]);

  /** Nearby rows are scrolled just into view; distant rows are centred. */
  function isNear(index: number): boolean {
    return visible.some((row) => row.index === index - range.from);
  }

  function handleKeyDown(event: KeyboardEvent): void {
    if (event.key === 'Escape' && selected !== null) {
      replace({ screen: 'log', index: null, member: null });
      return;
    }
    const index = indexForKey(event.key, range, selected);
    if (index === null) return;
    event.preventDefault();
    replace({ screen: 'log', index, member: null });
  }

  // Row keys wrap around so that React reuses DOM nodes, which is cheaper than creating them.
  const rowPoolSize = Math.ceil((rows.scrollRect?.height ?? 0) / rowHeight) + 1 + 2 * overscan;
  const columns = `5.5rem repeat(${members.length}, minmax(11rem, 1fr))`;
  return (
    <div
      ref={scroller}
      role="grid"
      tabIndex={0}
      aria-label={t('log.grid')}
      aria-rowcount={range.to}
      aria-activedescendant={selected === null ? undefined : `${id}-${selected}`}
      onKeyDown={handleKeyDown}
      onScroll={({ currentTarget: grid }) => {
        const atEnd = grid.scrollHeight - grid.scrollTop - grid.clientHeight < endTolerancePx;
        if (following && !atEnd) dispatch({ kind: 'log.followed', following: false });
      }}
      className="min-w-0 grow overflow-auto -outline-offset-2"
    >
      <div className="w-full min-w-max" style={{ height: rows.getTotalSize() + headerHeight }}>
        <LogHeader columns={columns} height={headerHeight} />
        <div className="relative" role="rowgroup">
          {visible.map(({ index, start }) => (
            <LogRow
              key={(range.from + index) % Math.max(rowPoolSize, visible.length)}
              id={`${id}-${range.from + index}`}
              index={range.from + index}
              columns={columns}
              top={start - headerHeight}
              height={rowHeight}
              selected={range.from + index === selected}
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
  if (key === 'Home') return range.from;
  if (key === 'End') return range.to;
  const step = steps[key];
  if (step === undefined) return null;
  return Math.min(range.to, Math.max(range.from, (selected ?? range.to + 1) + step));
}

/** Loads the visible chunks and prefetches one more in each direction. */
function useChunkLoading(first: number, last: number): void {
  const { loadLog } = useOperations();
  const log = useSelect((state) => state.log);
  useEffect(() => {
    for (const member of log.members.keys()) {
      const end = Math.floor(last / chunkSize) + 1;
      for (let chunk = Math.max(0, Math.floor(first / chunkSize) - 1); chunk <= end; chunk += 1) {
        loadLog(member, chunk);
      }
    }
  }, [log, first, last, loadLog]);
}
