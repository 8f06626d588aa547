// biome-ignore-all lint/a11y/useSemanticElements: virtualized rows need absolute positioning, which tables lack.
// biome-ignore-all lint/a11y/useFocusableInteractive: the grid keeps focus and uses aria-activedescendant.
/** One row of the log grid: every member's entry at one index, or the one entry on which they all agree. */

import { Scissors, TriangleAlert } from 'lucide-react';
import { memo } from 'react';
import { rejectionOf, withRejection } from '#api/history/entry-state.ts';
import type { LogEntryView } from '#api/history/log.ts';
import { escapeControls } from '#base/command-text.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { ConflictingTail } from '#renderer/store/conflicting-tails.ts';
import { selectLogColumns } from '#renderer/store/log-columns.ts';
import { selectIsLive, selectNow } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { useFormats } from '../../shared/text/use-formats.ts';
import { EntryClient } from './entry-client.tsx';
import { IndexMarker, markersAt } from './index-markers.tsx';
import { LogMarkDot } from './log-mark.tsx';
import {
  cellOf,
  hasTermConflict,
  isColumnCurrent,
  isSameCell,
  type LogCell,
  locationText,
  sharedEntry,
} from './log-rows.ts';
import { operationLabels } from './operation-labels.ts';
import { TermTag } from './term-tag.tsx';
import { useFormatIndex } from './use-log-format.ts';

interface LogRowProps {
  readonly gridId: string;
  readonly index: number;
  readonly rowNumber: number;
  readonly columns: string;
  readonly top: number;
  readonly height: number;
  readonly selected: boolean;
  /** Keyed by member ID. */
  readonly tails: ReadonlyMap<number, ConflictingTail>;
  /** Renders plain text, for fast scrolling. */
  readonly plain: boolean;
  readonly onSelect: (index: number) => void;
}

export const LogRow = memo(function LogRow(props: LogRowProps) {
  const formatIndex = useFormatIndex();
  const t = useTranslate();
  const members = useSelect(selectLogColumns);
  const log = useSelect((state) => state.log);
  const nowMs = useSelect(selectNow);
  const live = useSelect(selectIsLive);
  const { index } = props;
  const conflicting = hasTermConflict(log, index);
  const cells = members.map((member) => {
    const memberLog = log.members.get(member.id);
    const current = live && isColumnCurrent(member, nowMs);
    return {
      member: member.id,
      cell: cellOf(member, memberLog, index, current),
      plain: props.plain,
      current,
      willTruncate: index >= (props.tails.get(member.id)?.from ?? Number.POSITIVE_INFINITY),
      markers: markersAt(index, { member, log: memberLog }),
    };
  });
  const shared = cells.some(({ willTruncate }) => willTruncate)
    ? null
    : sharedEntry(cells.map(({ cell }) => cell));
  // Set on both the row and its header: `inherit` causes increasingly slow style recalculation of all rows.
  const background = props.selected ? 'bg-accent-soft' : 'bg-surface group-hover/row:bg-hover';
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the grid handles keyboard input for its rows.
    <div
      id={`${props.gridId}-${index}`}
      role="row"
      aria-rowindex={props.rowNumber}
      aria-selected={props.selected}
      onClick={() => props.onSelect(index)}
      className={classNames(
        'group/row absolute inset-x-0 grid cursor-pointer items-stretch contain-strict',
        background,
      )}
      style={{ top: props.top, height: props.height, gridTemplateColumns: props.columns }}
    >
      <div
        role="rowheader"
        className={classNames(
          'sticky left-0 flex items-center justify-end gap-1 px-3 font-mono text-xs text-ink-2',
          background,
        )}
      >
        {conflicting && (
          <TriangleAlert size="0.875rem" className="text-bad" role="img" aria-label={t('log.conflict')} />
        )}
        {formatIndex(index)}
      </div>
      {shared === null ? (
        cells.map((cell) => <Cell key={cell.member} {...cell} />)
      ) : (
        <SharedCell entry={shared} cells={cells} />
      )}
    </div>
  );
});

interface CellProps {
  readonly member: number;
  readonly cell: LogCell;
  readonly plain: boolean;
  /** The member is responding. */
  readonly current: boolean;
  /** The entry conflicts with the leader's log. */
  readonly willTruncate: boolean;
  readonly markers: ReturnType<typeof markersAt>;
}

/** Memoized because the log updates many times per second while most cells stay the same. */
const Cell = memo(function Cell({ cell, plain, current, willTruncate, markers }: CellProps) {
  const t = useTranslate();
  if (plain && cell.kind === 'entry') {
    const { term, operation, path } = cell.entry;
    return (
      <div role="gridcell" className="truncate border-l border-line px-2 text-xs leading-6">
        {`${t('log.termShort', { term: String(term) })} ${withRejection(t(operationLabels[operation]), rejectionOf(cell.entry))} ${escapeControls(path ?? '')}`}
      </div>
    );
  }
  const isCorrupt = cell.kind === 'entry' && cell.entry.operation === 'corrupt';
  const isConflicting = willTruncate && cell.kind === 'entry';
  return (
    <div
      role="gridcell"
      className={classNames(
        'flex min-w-0 items-center gap-1.5 border-l border-line px-2',
        !current && !isCorrupt && 'opacity-80 grayscale',
        (cell.kind === 'absent' || cell.kind === 'compacted') && 'bg-hatched',
        (isConflicting || isCorrupt) && 'bg-bad-soft',
      )}
    >
      <CellContent cell={cell} willTruncate={isConflicting} />
      <span className="ml-auto flex shrink-0 gap-0.5">
        {isConflicting && (
          <Scissors size="0.875rem" className="text-bad" role="img" aria-label={t('log.willTruncate')} />
        )}
        {markers.map((marker) => (
          <IndexMarker key={marker} marker={marker} />
        ))}
      </span>
    </div>
  );
}, areCellPropsEqual);

/** The members may still differ in whether they have committed and applied the entry, so each keeps its dot. */
const SharedCell = memo(
  function SharedCell({
    entry,
    cells,
  }: {
    readonly entry: LogEntryView;
    readonly cells: readonly CellProps[];
  }) {
    const t = useTranslate();
    const { clock } = useFormats();
    const isPlain = cells.some(({ plain }) => plain);
    const markers = [...new Set(cells.flatMap((cell) => cell.markers))];
    return (
      <div
        role="gridcell"
        aria-colspan={cells.length}
        className={classNames(
          'col-[2/-1] flex min-w-0 items-center gap-2 border-l border-line px-2 text-xs',
          cells.every(({ current }) => !current) && 'opacity-80 grayscale',
        )}
      >
        {!isPlain && (
          <span className="flex shrink-0 gap-0.5">
            {cells.map(
              ({ member, cell }) => cell.kind === 'entry' && <LogMarkDot key={member} mark={cell.mark} />,
            )}
          </span>
        )}
        {cells.length > 1 && (
          <span className="shrink-0 text-ink-3">{t('log.onAll', { count: cells.length })}</span>
        )}
        <TermTag term={entry.term} />
        <span className="w-22 shrink-0 font-mono text-ink-3">
          {entry.timeMs !== null && clock(entry.timeMs)}
        </span>
        <EntryText entry={entry} willTruncate={false} />
        <span className="ml-auto flex shrink-0 gap-0.5">
          {markers.map((marker) => (
            <IndexMarker
              key={marker}
              marker={marker}
              members={cells.flatMap((cell) => (cell.markers.includes(marker) ? cell.member : []))}
            />
          ))}
        </span>
        {entry.session !== null && (
          <span className="min-w-12 shrink-1000 truncate text-ink-2">
            <span className="sr-only">{t('account.client')} </span>
            <EntryClient entry={entry} />
          </span>
        )}
      </div>
    );
  },
  (a, b) =>
    a.cells.length === b.cells.length &&
    a.cells.every((cell, at) => b.cells[at] !== undefined && areCellPropsEqual(cell, b.cells[at])),
);

function areCellPropsEqual(a: CellProps, b: CellProps): boolean {
  return (
    a.plain === b.plain &&
    a.current === b.current &&
    a.willTruncate === b.willTruncate &&
    a.markers.join() === b.markers.join() &&
    isSameCell(a.cell, b.cell)
  );
}

function CellContent({ cell, willTruncate }: { readonly cell: LogCell; readonly willTruncate: boolean }) {
  const t = useTranslate();
  switch (cell.kind) {
    case 'entry':
      if (cell.entry.operation === 'corrupt' && cell.entry.location !== undefined)
        return (
          <span className="truncate text-xs font-medium text-bad">
            {t('log.corruptAt', locationText(cell.entry.location))}
          </span>
        );
      return (
        <>
          <LogMarkDot mark={cell.mark} />
          <TermTag term={cell.entry.term} />
          <EntryText entry={cell.entry} willTruncate={willTruncate} />
        </>
      );
    case 'unread':
      return (
        <span className="text-xs text-ink-3">{cell.failed ? t('log.readFailed') : t('log.reading')}</span>
      );
    case 'compacted':
      return <span className="text-xs text-ink-3">{t('log.compacted')}</span>;
    case 'absent':
      return <span className="sr-only">{t('log.absent')}</span>;
  }
}

function EntryText({
  entry,
  willTruncate,
}: {
  readonly entry: LogEntryView;
  readonly willTruncate: boolean;
}) {
  const t = useTranslate();
  const { result, parts, membership } = entry;
  return (
    <span className={classNames('min-w-0 truncate text-xs', willTruncate && 'line-through decoration-bad')}>
      {result?.kind === 'refused' && (
        <span className="mr-1.5 font-medium text-bad">{rejectionOf(entry)} </span>
      )}
      {t(operationLabels[entry.operation])}{' '}
      {entry.path !== null && (
        <span className="ml-0.5 font-mono text-ink-2">
          {escapeControls(result?.kind === 'created' ? result.path : entry.path)}
          {parts !== null && parts.total > 1 && ` +${parts.total - 1}`}
        </span>
      )}
      {membership !== null && (
        <span className="ml-0.5 font-mono text-ink-2">
          {membership.voters.join(' ')}
          {membership.learners.length > 0 && ` (+${membership.learners.join(' ')})`}
        </span>
      )}
    </span>
  );
}
