/** Virtualized event list that follows new events unless the user has scrolled up. */
import { useVirtualizer } from '@tanstack/react-virtual';
import { ArrowDownToLine, ChevronsDownUp, ChevronsUpDown, Unlink } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { EventRow } from '#renderer/store/event-rows.ts';
import { selectReplayTime } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { useRowHeight } from '#renderer/ui/use-row-height.ts';
import { EventLine } from './event-line.tsx';
import { eventLineRem } from './line-height.ts';

const endTolerancePx = 8;

export function EventList({ rows: groupedRows }: { readonly rows: readonly EventRow[] }) {
  const t = useTranslate();
  const scroller = useRef<HTMLDivElement>(null);
  const rowHeight = useRowHeight(eventLineRem);
  const [atEnd, setAtEnd] = useState(true);
  // Groups are keyed by their first event's sequence number, which is stable as repeats arrive.
  const [expanded, setExpanded] = useState<ReadonlySet<number>>(new Set());
  const lines = groupedRows.flatMap((row) => linesOf(row, expanded));
  const rows = useVirtualizer({
    count: lines.length,
    getScrollElement: () => scroller.current,
    estimateSize: () => rowHeight,
    getItemKey: (index) => lines[index]?.key ?? index,
    overscan: 6,
  });
  const newest = lines.at(-1)?.key;
  const pastMs = useSelect(selectReplayTime);
  const current = pastMs === null ? -1 : lines.findLastIndex(({ row }) => isBefore(row, pastMs));
  // biome-ignore lint/correctness/useExhaustiveDependencies: scroll only when the replay position changes.
  useEffect(() => {
    if (current >= 0) rows.scrollToIndex(current, { align: 'center' });
  }, [current]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: scroll when a new event arrives.
  useEffect(() => {
    if (atEnd) scroller.current?.scrollTo({ top: scroller.current.scrollHeight });
  }, [atEnd, newest]);
  const toggle = (first: number) => {
    const next = new Set(expanded);
    if (!next.delete(first)) next.add(first);
    setExpanded(next);
  };

  return (
    <div className="relative min-h-0 grow">
      <div
        ref={scroller}
        role="log"
        // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reachable by keyboard.
        tabIndex={0}
        aria-live="off"
        aria-label={t('timeline.title')}
        className="h-full overflow-x-hidden overflow-y-auto px-3 pb-1 -outline-offset-2"
        onScroll={({ currentTarget: list }) =>
          setAtEnd(list.scrollHeight - list.scrollTop - list.clientHeight < endTolerancePx)
        }
      >
        <div className="relative" style={{ height: rows.getTotalSize() }}>
          {rows.getVirtualItems().map(({ key, index, start }) => {
            const line = lines[index];
            return line === undefined ? null : (
              <div
                key={key}
                className={classNames('absolute inset-x-0', index === current && 'bg-accent-soft')}
                style={{ top: start }}
                {...(index === current ? { 'aria-current': 'time' as const } : {})}
              >
                <Line line={line} onToggle={toggle} />
              </div>
            );
          })}
        </div>
      </div>
      {!atEnd && (
        <Button
          className="absolute right-4 bottom-2 shadow-overlay"
          icon={<ArrowDownToLine size="0.875rem" aria-hidden />}
          onClick={() => setAtEnd(true)}
        >
          {t('timeline.toNewest')}
        </Button>
      )}
    </div>
  );
}

function isBefore(row: EventRow, atMs: number): boolean {
  return row.kind === 'event' && row.event.atMs <= atMs;
}

interface ListLine {
  readonly key: string;
  readonly row: EventRow;
  /** Set on the row that represents a group of repeated events. */
  readonly run: { readonly first: number; readonly count: number; readonly open: boolean } | null;
}

function linesOf(row: EventRow, expanded: ReadonlySet<number>): readonly ListLine[] {
  if (row.kind === 'gap') return [{ key: `gap ${row.before}`, row, run: null }];
  const [first] = row.same;
  const key = String(row.event.sequence);
  if (first === undefined) return [{ key, row, run: null }];
  const run = { first: first.sequence, count: row.same.length + 1, open: expanded.has(first.sequence) };
  const repeats = row.same.map(
    (event): ListLine => ({
      key: String(event.sequence),
      row: { kind: 'event', event, same: [] },
      run: null,
    }),
  );
  return [...(run.open ? repeats : []), { key, row, run }];
}

function Line({ line, onToggle }: { readonly line: ListLine; readonly onToggle: (first: number) => void }) {
  const t = useTranslate();
  const { row, run } = line;
  if (row.kind === 'gap') {
    return (
      <p className="flex h-6 items-center gap-2.5 text-xs text-ink-3 italic">
        <Unlink size="0.875rem" aria-hidden />
        {t('timeline.gap', { count: row.count })}
      </p>
    );
  }
  if (run === null) return <EventLine event={row.event} />;
  const Icon = run.open ? ChevronsDownUp : ChevronsUpDown;
  return (
    <EventLine
      event={row.event}
      aside={
        <button
          type="button"
          aria-expanded={run.open}
          aria-label={run.open ? t('timeline.collapse') : t('timeline.expand', { count: run.count })}
          onClick={() => onToggle(run.first)}
          className="flex h-5 shrink-0 items-center gap-1 rounded bg-sunken px-1.5 text-xs font-medium text-ink-2 hover:bg-hover"
        >
          {t('timeline.repeatCount', { count: run.count })}
          <Icon size="0.75rem" aria-hidden />
        </button>
      }
    />
  );
}
