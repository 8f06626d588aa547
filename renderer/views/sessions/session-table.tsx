/** Sortable, filterable table of sessions. */
import { useMemo } from 'react';
import type { SessionView } from '../../../cluster/api/sessions.ts';
import { hexId } from '../../../cluster/base/ids.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { type Column, DataTable } from '../../ui/data-table.tsx';
import { Message } from '../../ui/message.tsx';
import { Tag } from '../../ui/tag.tsx';
import { useFormats } from '../use-formats.ts';
import { SessionState } from './session-state.tsx';

export function SessionTable(props: {
  readonly sessions: readonly SessionView[];
  readonly atMs: number;
  readonly text: string;
  readonly selected: string | null;
  readonly onOpen: (session: string) => void;
}) {
  const t = useTranslate();
  const { sessions, atMs, text } = props;
  const rows = useMemo(() => filterSessions(sessions, text), [sessions, text]);
  // Apache ZooKeeper's session ids have 64 bits.
  const columns = useColumns(atMs, sessions.some(({ id }) => id.length > 15) ? '14.5rem' : '11rem');
  const hasLastContact = sessions.some(
    ({ client }) => client.kind === 'connected' && client.heardMs !== null,
  );
  return (
    <DataTable
      label={t('sessions.title')}
      columns={columns.filter(({ key }) => key !== 'heard' || hasLastContact)}
      rows={rows}
      keyOf={({ id }) => id}
      selected={props.selected}
      onOpen={({ id }) => props.onOpen(id)}
      empty={
        <Message
          kind="empty"
          title={t(sessions.length === 0 ? 'sessions.none' : 'sessions.noMatch')}
          {...(sessions.length === 0 ? { detail: t('sessions.noneDetail') } : {})}
        />
      }
    />
  );
}

/** Matches the session ID, client address or identities. */
function filterSessions(sessions: readonly SessionView[], text: string): readonly SessionView[] {
  const query = text.trim().toLowerCase();
  if (query === '') return sessions;
  return sessions.filter((session) => {
    const { id, client } = session;
    if (hexId(id).includes(query) || id === query) return true;
    if (client.kind !== 'connected') return false;
    const identities = (client.identities ?? []).map((identity) => `${identity.scheme}:${identity.id}`);
    return [client.address, ...identities].some((field) => field.toLowerCase().includes(query));
  });
}

function useColumns(atMs: number, idWidth: string): readonly Column<SessionView>[] {
  const t = useTranslate();
  const { count, elapsed } = useFormats();
  const unknown = t('common.unknown');
  return [
    {
      key: 'id',
      label: t('sessions.id'),
      track: `minmax(${idWidth},1fr)`,
      order: ({ id }) => Number(id),
      cell: ({ id, isOwn }) => (
        <span className="inline-flex items-center gap-2 font-mono text-xs">
          {hexId(id)}
          {isOwn && <Tag tone="idle">{t('sessions.own')}</Tag>}
        </span>
      ),
    },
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
      track: '5rem',
      align: 'end',
      order: ({ member }) => member ?? 0,
      cell: ({ member }) => member ?? unknown,
    },
    {
      key: 'address',
      label: t('sessions.address'),
      track: 'minmax(9rem,1fr)',
      order: ({ client }) => (client.kind === 'connected' ? client.address : ''),
      cell: ({ client }) =>
        client.kind === 'connected' && <span className="font-mono text-xs">{client.address}</span>,
    },
    {
      key: 'timeout',
      label: t('sessions.timeout'),
      track: '5rem',
      align: 'end',
      order: ({ timeoutMs }) => timeoutMs ?? 0,
      cell: ({ timeoutMs }) => (timeoutMs === null ? unknown : elapsed(timeoutMs)),
    },
    {
      key: 'heard',
      label: t('sessions.lastContact'),
      track: '6.5rem',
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
      track: '6.5rem',
      align: 'end',
      order: ({ client }) => (client.kind === 'connected' ? (client.watches ?? 0) : 0),
      cell: ({ client }) =>
        client.kind === 'connected' && (client.watches === null ? unknown : count(client.watches)),
    },
    {
      key: 'requests',
      label: t('sessions.packets'),
      track: '5.5rem',
      align: 'end',
      order: ({ client }) => (client.kind === 'connected' ? client.received : 0),
      cell: ({ client }) => client.kind === 'connected' && count(client.received),
    },
  ];
}
