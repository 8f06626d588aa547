/** Log entries in time order, in one column or in one column per member. */
import { memo, useState } from 'react';
import type { ProcessLogLevel } from '#api/history/process-logs.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { type FoldedEntry, withoutFrames } from './fold-entries.ts';

const levelClasses = { debug: 'text-ink-3', info: 'text-ink', warn: 'text-warn', error: 'text-bad' } as const;
const memberColumnRem = 14;

export interface TableEntry extends Pick<FoldedEntry, 'repeats'> {
  readonly id: string;
  readonly at: number | null;
  /** A member's id, or the name of another source. */
  readonly member: number | string;
  readonly level: ProcessLogLevel;
  readonly text: string;
  /** The file and line from which `text` is quoted, including its own level. */
  readonly origin?: string;
  /** The entry is evidence. */
  readonly isMarked?: boolean;
}

interface Layout {
  /** The members to show side by side; null merges them. */
  readonly columns: readonly TableEntry['member'][] | null;
  readonly formatTime: (atMs: number) => string;
  readonly foldsTraces?: boolean;
}

export function EntryTable({ entries, ...layout }: Layout & { readonly entries: readonly TableEntry[] }) {
  const t = useTranslate();
  const { columns, formatTime } = layout;
  const hasNames = entries.some(({ member }) => typeof member === 'string');
  return (
    <table
      className="w-full table-fixed text-left text-xs"
      style={{ minWidth: `${(columns?.length ?? 1) * memberColumnRem}rem` }}
    >
      <thead className="sticky top-0 bg-sunken text-ink-2">
        <tr className="*:px-3 *:py-1.5 *:font-medium *:break-words">
          <th className={formatTime(0).includes(' ') ? 'w-48' : 'w-32'}>{t('processLogs.time')}</th>
          {columns?.map((id) => (
            <th key={id}>{typeof id === 'string' ? id : t('common.member', { id })}</th>
          )) ?? (
            <>
              <th className={hasNames ? 'w-28' : 'w-20'}>
                {t(hasNames ? 'processLogs.source' : 'processLogs.member')}
              </th>
              <th>{t('processLogs.message')}</th>
            </>
          )}
        </tr>
      </thead>
      <tbody className="select-text font-mono">
        {entries.map((entry) => (
          <EntryRow key={entry.id} entry={entry} {...layout} />
        ))}
      </tbody>
    </table>
  );
}

const EntryRow = memo(function EntryRow({
  entry,
  columns,
  formatTime,
  foldsTraces,
}: Layout & { readonly entry: TableEntry }) {
  const t = useTranslate();
  const { id, at, member, level, origin, isMarked, repeats } = entry;
  const [isOpen, setOpen] = useState(false);
  const short = foldsTraces ? withoutFrames(entry.text) : entry.text;
  const text = isOpen ? entry.text : short;
  const message = origin === undefined ? `${level.toUpperCase().padEnd(5)} ${text}` : text;
  return (
    <tr
      data-entry={id}
      className={classNames(
        'align-top *:px-3 *:py-0.5',
        isMarked ? 'bg-warn-soft shadow-[inset_3px_0_var(--warn)]' : 'hover:bg-sunken',
      )}
    >
      <td className="text-ink-2" title={origin ?? new Date(at ?? 0).toISOString()}>
        {at !== null && formatTime(at)}
      </td>
      {columns === null && (
        <td className="break-words" title={origin}>
          {member}
        </td>
      )}
      {(columns ?? [member]).map((column) => (
        <td
          key={column}
          lang="en"
          className={`whitespace-break-spaces break-words border-l border-line ${levelClasses[level]}`}
        >
          {column === member &&
            (isMarked ? <mark className="bg-transparent text-current">{message}</mark> : message)}
          {column === member && short !== entry.text && (
            <button
              type="button"
              aria-expanded={isOpen}
              onClick={() => setOpen(!isOpen)}
              className="ml-2 rounded font-sans text-accent underline select-none"
            >
              {t('processLogs.stackTrace')}
            </button>
          )}
          {column === member && repeats !== undefined && (
            <span className="ml-2 inline-block rounded bg-sunken px-1 font-sans text-ink-2">
              {t('processLogs.repeats', { count: repeats.count, time: formatTime(repeats.firstMs) })}
            </span>
          )}
        </td>
      ))}
    </tr>
  );
});
