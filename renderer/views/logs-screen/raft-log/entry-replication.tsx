/** Shows which members store a log entry and whether it is committed. */

import type { LogEntryView } from '#api/history/log.ts';
import { majorityOf } from '#base/majority.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LogState } from '#renderer/store/log.ts';
import type { LogColumn } from '#renderer/store/log-columns.ts';
import { CodeText } from '../../shared/text/code-text.tsx';
import { LogMarkDot, markStyles } from './log-mark.tsx';
import { cellOf, identityOf, isColumnCurrent, type LogCell, locationText } from './log-rows.ts';
import { TermTag } from './term-tag.tsx';
import { useLogFormat } from './use-log-format.ts';

export type MemberCell = readonly [member: LogColumn, cell: LogCell];

export function cellsAt(
  index: number,
  {
    members,
    log,
    nowMs,
  }: { readonly nowMs: number; readonly members: readonly LogColumn[]; readonly log: LogState },
): readonly MemberCell[] {
  return members.map(
    (member) =>
      [member, cellOf(member, log.members.get(member.id), index, isColumnCurrent(member, nowMs))] as const,
  );
}

export function CommitStatus(props: {
  readonly entry: LogEntryView;
  readonly cells: readonly MemberCell[];
  /** Another member has a different entry at this index. */
  readonly hasConflict: boolean;
}) {
  const t = useTranslate();
  const voters = props.cells.filter(([column]) => 'membership' in column && column.membership === 'voter');
  // Files do not record which transactions were committed.
  if (voters.length === 0) return null;
  const majority = majorityOf(voters.length);
  const holders = voters.filter(([member, cell]) => hasPersisted(member, cell, props.entry)).length;
  const isCommitted = props.cells.some(
    ([, cell]) =>
      cell.kind === 'entry' &&
      identityOf(cell.entry) === identityOf(props.entry) &&
      cell.mark !== 'uncommitted',
  );
  if (isCommitted) return <p>{t('log.isCommitted', { holders, voters: voters.length })}</p>;
  return (
    <p className={props.hasConflict ? 'text-bad' : 'text-warn'}>
      {t('log.isNotCommitted', { holders, voters: voters.length, majority })}
    </p>
  );
}

/** True if the entry is in the member's on-disk log or in a snapshot. */
function hasPersisted({ report }: LogColumn, cell: LogCell, entry: LogEntryView): boolean {
  // A later ZooKeeper snapshot can come from a leader that never had the transaction.
  const isFromFile = entry.location !== undefined;
  if (cell.kind === 'compacted') return !isFromFile;
  if (cell.kind !== 'entry' || identityOf(cell.entry) !== identityOf(entry)) return false;
  return isFromFile || (report?.persisted ?? 0) >= entry.index;
}

export function ReplicaList({ cells }: { readonly cells: readonly MemberCell[] }) {
  const t = useTranslate();
  return (
    <section>
      <h4 className="text-xs font-medium text-ink-3">{t('log.replication')}</h4>
      <ul className="mt-1 flex flex-col gap-1">
        {cells.map(([column, cell]) => (
          <li key={column.id} className="flex items-center gap-2">
            <span className="min-w-6 font-semibold">{'copy' in column ? column.copy : column.id}</span>
            <ReplicaStatus cell={cell} member={column.id} />
          </li>
        ))}
      </ul>
    </section>
  );
}

function ReplicaStatus({ cell, member }: { readonly member: number; readonly cell: LogCell }) {
  const t = useTranslate();
  const { marks } = useLogFormat();
  switch (cell.kind) {
    case 'entry': {
      const { operation, location, term } = cell.entry;
      if (operation === 'corrupt' && location !== undefined)
        return <span className="text-xs text-bad">{t('log.corruptAt', locationText(location))}</span>;
      return (
        <>
          <LogMarkDot mark={cell.mark} />
          <span aria-hidden className="shrink-0">
            {marks.length > 0 && t(markStyles[cell.mark].label)}
          </span>
          {location === undefined ? (
            <TermTag term={term} />
          ) : (
            <span className="text-xs text-ink-3">{t('log.location', locationText(location))}</span>
          )}
        </>
      );
    }
    case 'unread':
      return (
        <span className="text-ink-3">
          {cell.failed ? <CodeText text={t('log.inspectFiles', { member })} /> : t('log.reading')}
        </span>
      );
    case 'compacted':
      return <span className="text-ink-3">{t('log.compacted')}</span>;
    case 'absent':
      return <span className="text-ink-3">{t('log.absent')}</span>;
  }
}
