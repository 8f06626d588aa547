/** The table of servers on the Overview of a local or a remote ensemble. */

import type { ReactNode } from 'react';
import type { NumberFormats } from '#renderer/format/numbers.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import { Hint } from '#renderer/ui/hint.tsx';
import { ScrollRegion } from '#renderer/ui/scroll-region.tsx';
import { useFormats } from '../text/use-formats.ts';

interface Figure {
  readonly label: LabelKey;
  readonly help?: LabelKey;
  /** For a number; `count` by default. */
  readonly unit?: keyof NumberFormats;
}

const figures = {
  term: { label: 'table.term' },
  zxid: { label: 'remote.lastTransaction' },
  lag: { label: 'table.lag', help: 'table.lagHelp' },
  connections: { label: 'table.clients', help: 'table.clientsHelp' },
  requests: { label: 'sessions.rate' },
  packets: { label: 'remote.perSecond' },
  latency: { label: 'remote.latency', help: 'table.latencyHelp', unit: 'duration' },
  outstanding: { label: 'remote.outstanding' },
  fsync: { label: 'table.fsync', help: 'table.fsyncHelp', unit: 'duration' },
  znodes: { label: 'remote.znodes' },
  watches: { label: 'remote.watches' },
  uptime: { label: 'table.uptime', unit: 'elapsed' },
  serving: { label: 'table.serving', help: 'table.servingHelp', unit: 'elapsed' },
  version: { label: 'remote.version' },
} satisfies Record<string, Figure>;
type FigureName = keyof typeof figures;

export interface ServerRow {
  readonly id: number;
  readonly address: string;
  readonly state: ReactNode;
  /** A column is shown if the rows have its key, even without a value. */
  readonly figures: Partial<Record<FigureName, ReactNode>>;
  readonly isStale: boolean;
  readonly isSelected?: boolean;
  readonly actions?: ReactNode;
}

const rowClass =
  'whitespace-nowrap *:h-8 *:px-1.5 *:first:pl-3 *:last:pr-2 @max-5xl:*:px-1 [@media(max-height:47rem)]:*:h-6';
/** The actions stay in view when the table scrolls sideways. */
const pinned = 'sticky right-0 bg-inherit';
const helpClass = 'cursor-help underline decoration-line-strong decoration-dotted underline-offset-3';

export function ServerTable({ rows }: { readonly rows: readonly ServerRow[] }) {
  const t = useTranslate();
  const formats = useFormats();
  const columns = (Object.entries(figures) as [FigureName, Figure][]).filter(([name]) =>
    rows.some((row) => name in row.figures),
  );
  const hasActions = rows.some(({ actions }) => actions);
  const format = (value: ReactNode, { unit = 'count' }: Figure) =>
    typeof value === 'number' ? formats[unit](value) : (value ?? t('common.unknown'));
  return (
    <ScrollRegion
      label={t('table.caption')}
      className="@container shrink-0 overflow-x-auto bg-surface -outline-offset-2"
    >
      <table className="w-full border-collapse text-right @max-5xl:text-xs">
        <caption className="sr-only">{t('table.caption')}</caption>
        <thead className="text-xs text-ink-3">
          <tr className={`${rowClass} bg-surface *:font-medium`}>
            <th className="text-left">{t('table.member')}</th>
            <th className="text-left">{t('remote.state')}</th>
            {columns.map(([name, { label, help }]) => (
              <th key={name}>
                {help === undefined ? (
                  t(label)
                ) : (
                  <Hint text={t(help)} className={helpClass}>
                    {t(label)}
                  </Hint>
                )}
              </th>
            ))}
            {hasActions && (
              <th className={pinned}>
                <span className="sr-only">{t('table.actions')}</span>
              </th>
            )}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr
              key={row.id}
              className={`${rowClass} border-t border-line ${row.isSelected ? 'bg-accent-soft' : 'bg-surface hover:bg-hover'}`}
            >
              <th scope="row" className="text-left font-semibold">
                {row.id} <span className="ml-1 font-mono text-xs font-normal text-ink-3">{row.address}</span>
              </th>
              <td>
                <span className="flex flex-wrap items-center gap-x-1.5">{row.state}</span>
              </td>
              {columns.map(([name, figure]) => (
                // Stale values are also italic, so that colour is not the only cue.
                <td key={name} className={row.isStale ? 'text-ink-3 italic' : ''}>
                  {format(row.figures[name], figure)}
                </td>
              ))}
              {hasActions && <td className={pinned}>{row.actions}</td>}
            </tr>
          ))}
        </tbody>
      </table>
    </ScrollRegion>
  );
}
