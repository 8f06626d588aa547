/** The table of the clients of a local ensemble. */

import { EyeOff } from 'lucide-react';
import type { ReactNode } from 'react';
import type { ClientView } from '#api/traffic/clients.ts';
import { escapeControls } from '#base/command-text.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import { classNames } from '#renderer/ui/class-names.ts';
import { type Column, DataTable } from '#renderer/ui/data-table.tsx';
import { Tag } from '#renderer/ui/tag.tsx';
import { ClientState } from '../../shared/client-display/client-state.tsx';
import { locksText } from '../../shared/client-display/locks-text.ts';
import { processText } from '../../shared/client-display/process-text.ts';
import { SessionState } from '../../shared/client-display/session-state.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';
import { type ClientRow, type Figures, isPresent } from './client-rows.ts';

/** `tone` marks a figure above 0 while its client is present. */
const figureColumns: readonly { key: keyof Figures; label: LabelKey; track: string; tone?: string }[] = [
  { key: 'perSecond', label: 'sessions.rate', track: '5.5rem' },
  { key: 'requests', label: 'requests.title', track: '5.25rem' },
  { key: 'failures', label: 'clients.errors', track: '4.25rem', tone: 'font-medium text-bad' },
  { key: 'watches', label: 'clients.watches', track: '4.75rem' },
  { key: 'missed', label: 'clients.missed', track: '4.25rem', tone: 'font-medium text-warn' },
  { key: 'ephemerals', label: 'sessions.ephemerals', track: '5.75rem' },
];

export function ClientTable(props: {
  readonly rows: readonly ClientRow[];
  /** When the sessions were read. */
  readonly atMs: number;
  readonly empty: ReactNode;
  readonly onOpen: (row: ClientRow) => void;
}) {
  const t = useTranslate();
  const { count, rate } = useFormats();
  const { rows, atMs } = props;
  const figures = figureColumns.map(
    ({ key, label, track, tone }): Column<ClientRow> => ({
      key,
      label: t(label),
      track,
      align: 'end',
      tableWidthMinRem: key === 'requests' ? 64 : undefined,
      order: ({ sortedBy }) => sortedBy[key] ?? -1,
      cell(row) {
        const value = row.figures[key];
        const isCalm = !value || row.kind === 'process' || (row.kind === 'client' && !isPresent(row.client));
        return (
          <span
            title={key === 'missed' ? t('clients.missedHelp') : undefined}
            className={isCalm ? 'text-ink-3' : tone}
          >
            {value === null ? t('common.unknown') : (key === 'perSecond' ? rate : count)(value)}
          </span>
        );
      },
    }),
  );
  const columns: readonly Column<ClientRow>[] = [
    {
      key: 'name',
      label: t('sessions.name'),
      track: 'minmax(12.5rem,4fr)',
      cell: (row) => <Name row={row} />,
    },
    {
      key: 'state',
      label: t('sessions.title'),
      track: 'minmax(15rem,4fr)',
      cell: (row) => <Sessions row={row} atMs={atMs} />,
    },
    ...figures,
    {
      key: 'locks',
      label: t('clients.locks'),
      track: 'minmax(5rem,3fr)',
      cell: (row) => row.kind === 'client' && <Locks locks={row.client.locks} />,
    },
  ];
  const hasLocks = rows.some((row) => row.kind === 'client' && row.client.locks.length > 0);
  const hasMissed = rows.some((row) => row.figures.missed);
  return (
    <DataTable
      label={t('nav.clients')}
      columns={columns.filter(({ key }) => (key !== 'locks' || hasLocks) && (key !== 'missed' || hasMissed))}
      rows={rows}
      keyOf={({ key }) => key}
      onOpen={props.onOpen}
      empty={props.empty}
    />
  );
}

function Name({ row }: { readonly row: ClientRow }) {
  const localize = useLocalize();
  const name = escapeControls(localize(row.name));
  const client = row.kind === 'client' ? row.client : null;
  const isNested = row.kind === 'client' && row.isNested;
  const process = isNested ? null : (client?.process ?? null);
  const program =
    process === null || name.includes(`pid ${process.pid}`) ? '' : localize(processText(process));
  return (
    <span
      title={`${name} ${program}`.trim()}
      className={classNames(
        isNested && 'ml-1 border-l border-line-strong py-1 pl-3',
        row.kind === 'process' && 'font-semibold',
        client !== null && !isPresent(client) && 'text-ink-2',
      )}
    >
      {name} {program !== '' && <span className="ml-1 text-xs text-ink-3">{program}</span>}
    </span>
  );
}

function Sessions({ row, atMs }: { readonly row: ClientRow; readonly atMs: number }) {
  const t = useTranslate();
  const { duration } = useFormats();
  if (row.kind === 'process')
    return <span className="text-xs text-ink-3">{t('clients.ofProcess', { count: row.clients })}</span>;
  if (row.kind === 'unobserved')
    return (
      <span className="flex gap-1.5" title={t('clients.unobservedHelp')}>
        <SessionState session={row.session} atMs={atMs} />
        <Tag tone="idle" icon={<EyeOff size="0.75rem" aria-hidden />}>
          {t('clients.unobserved')}
        </Tag>
      </span>
    );
  const { client } = row;
  const { ended, sessions } = client;
  const members = [...new Set(sessions.map(({ member }) => member))];
  const text =
    ended === null
      ? members.map((id) => t('common.member', { id })).join(', ')
      : t('clients.endedSessions', { count: ended.count, lifetime: duration(ended.lifetimeMs) });
  return (
    <span title={text}>
      <ClientState client={client} />{' '}
      <span
        className={classNames(
          'ml-1 text-xs',
          ended !== null && isPresent(client) ? 'font-semibold' : 'text-ink-3',
        )}
      >
        {text}
      </span>
    </span>
  );
}

function Locks({ locks }: { readonly locks: ClientView['locks'] }) {
  const t = useTranslate();
  const text = locksText(t, locks);
  return (
    <span title={text} className="text-xs">
      {text}
    </span>
  );
}
