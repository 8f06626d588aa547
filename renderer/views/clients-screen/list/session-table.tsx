/** Table of sessions, busiest first. */
import type { ReactNode } from 'react';
import type { RatedSession } from '#api/tree/session-rates.ts';
import type { SessionView } from '#api/tree/sessions.ts';
import { hexId } from '#base/ids.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { type Column, DataTable } from '#renderer/ui/data-table.tsx';
import { Tag } from '#renderer/ui/tag.tsx';
import { SessionState } from '../../shared/client-display/session-state.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';

export function SessionTable(props: {
  readonly rows: readonly RatedSession[];
  readonly atMs: number;
  readonly selected: string | null;
  readonly empty: ReactNode;
  readonly onOpen: (session: string) => void;
}) {
  const t = useTranslate();
  const { rows, atMs } = props;
  // Apache ZooKeeper's session ids have 64 bits.
  const idWidth = rows.some(({ id }) => id.length > 15) ? '9.5rem' : '7rem';
  const columns = [...useClientColumns(idWidth), ...useColumns(atMs)];
  const hasLastContact = rows.some(({ client }) => client.kind === 'connected' && client.heardMs !== null);
  return (
    <DataTable
      label={t('sessions.title')}
      columns={columns.filter(({ key }) => key !== 'heard' || hasLastContact)}
      rows={rows}
      keyOf={({ id }) => id}
      selected={props.selected}
      onOpen={({ id }) => props.onOpen(id)}
      sorting={{ column: 'rate', descending: true }}
      empty={props.empty}
    />
  );
}

function useClientColumns(idWidth: string): readonly Column<RatedSession>[] {
  const t = useTranslate();
  const localize = useLocalize();
  return [
    {
      key: 'id',
      label: t('sessions.id'),
      track: idWidth,
      order: ({ id }) => id.padStart(20),
      cell: ({ id }) => <span className="font-mono text-xs">{hexId(id)}</span>,
    },
    {
      key: 'name',
      label: t('sessions.name'),
      track: 'minmax(7rem,3fr)',
      order: ({ name = '' }) => String(name),
      cell: ({ name = '', isOwn }) =>
        isOwn ? (
          <Tag tone="idle">{t('sessions.own')}</Tag>
        ) : (
          <span title={localize(name)}>{localize(name)}</span>
        ),
    },
    useRateColumn(),
  ];
}

/** Sorts by whole requests, so that idle sessions do not change places with each ping. */
export function useRateColumn(): Column<{ readonly perSecond: number | null }> {
  const t = useTranslate();
  const { count } = useFormats();
  return {
    key: 'rate',
    label: t('sessions.rate'),
    track: '6.5rem',
    align: 'end',
    order: ({ perSecond }) => Math.round(perSecond ?? -1),
    cell: ({ perSecond }) => (perSecond === null ? t('common.unknown') : count(perSecond)),
  };
}

function useColumns(atMs: number): readonly Column<SessionView>[] {
  const t = useTranslate();
  const { count, elapsed } = useFormats();
  const unknown = t('common.unknown');
  return [
    {
      key: 'state',
      label: t('sessions.state'),
      track: 'minmax(9rem,1fr)',
      order: ({ client, expiresInMs }) =>
        client.kind === 'gone' ? (expiresInMs ?? 0) : Number.MAX_SAFE_INTEGER,
      cell: (session) => <SessionState session={session} atMs={atMs} />,
    },
    {
      key: 'member',
      label: t('sessions.member'),
      track: '4.5rem',
      align: 'end',
      order: ({ member }) => member ?? 0,
      cell: ({ member }) => member ?? unknown,
    },
    {
      key: 'address',
      label: t('sessions.address'),
      track: 'minmax(8.5rem,1fr)',
      order: ({ client }) => (client.kind === 'connected' ? client.address : ''),
      cell: ({ client }) =>
        client.kind === 'connected' && <span className="font-mono text-xs">{client.address}</span>,
    },
    {
      key: 'timeout',
      label: t('sessions.timeout'),
      track: '4.5rem',
      align: 'end',
      order: ({ timeoutMs }) => timeoutMs ?? 0,
      cell: ({ timeoutMs }) => (timeoutMs === null ? unknown : elapsed(timeoutMs)),
    },
    {
      key: 'heard',
      label: t('sessions.lastContact'),
      track: '6rem',
      align: 'end',
      order: ({ client }) => (client.kind === 'connected' ? -(client.heardMs ?? 0) : 0),
      cell: ({ client }) =>
        client.kind === 'connected' &&
        (client.heardMs === null
          ? unknown
          : t('common.ago', { age: elapsed(Math.max(0, atMs - client.heardMs)) })),
    },
    {
      key: 'ephemerals',
      label: t('sessions.ephemerals'),
      track: '6rem',
      align: 'end',
      order: ({ ephemerals }) => ephemerals,
      cell: ({ ephemerals }) => count(ephemerals),
    },
    {
      key: 'watches',
      label: t('sessions.watches'),
      track: '4.75rem',
      align: 'end',
      order: ({ client }) => (client.kind === 'connected' ? (client.watches ?? 0) : 0),
      cell: ({ client }) =>
        client.kind === 'connected' && (client.watches === null ? unknown : count(client.watches)),
    },
  ];
}
