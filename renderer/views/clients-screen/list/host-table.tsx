/** The connected sessions grouped by client host, busiest first. */

import { type ReactNode, useMemo } from 'react';
import type { RatedSession } from '#api/tree/session-rates.ts';
import type { SessionView } from '#api/tree/sessions.ts';
import type { DisplayText } from '#i18n/message.ts';
import { uniqueTexts } from '#i18n/message.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { type Column, DataTable } from '#renderer/ui/data-table.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';
import { useRateColumn } from './session-table.tsx';

interface Host {
  readonly host: string;
  readonly names: DisplayText[];
  sessions: number;
  ephemerals: number;
  perSecond: number | null;
}

const namesShown = 5;

export function hostOf({ client }: SessionView): string | null {
  return client.kind === 'connected' ? client.address.replace(/:\d+$/, '') : null;
}

export function HostTable(props: {
  readonly rows: readonly RatedSession[];
  readonly empty: ReactNode;
  readonly onOpen: (host: string) => void;
}) {
  const t = useTranslate();
  const localize = useLocalize();
  const { count } = useFormats();
  const hosts = useMemo(() => groupByHost(props.rows), [props.rows]);
  const total = (key: 'sessions' | 'ephemerals', label: string): Column<Host> => ({
    key,
    label,
    track: '6.5rem',
    align: 'end',
    order: (host) => host[key],
    cell: (host) => count(host[key]),
  });
  const columns: readonly Column<Host>[] = [
    {
      key: 'host',
      label: t('sessions.host'),
      track: 'minmax(10rem,1fr)',
      order: ({ host }) => host,
      cell: ({ host }) => <span className="font-mono text-xs">{host}</span>,
    },
    useRateColumn(),
    total('sessions', t('sessions.title')),
    total('ephemerals', t('sessions.ephemerals')),
    {
      key: 'names',
      label: t('sessions.name'),
      track: 'minmax(12rem,3fr)',
      cell: ({ names }) =>
        names.slice(0, namesShown).map(localize).join(' · ') + (names.length > namesShown ? ' …' : ''),
    },
  ];
  return (
    <DataTable
      label={t('sessions.byHost')}
      columns={columns}
      rows={hosts}
      keyOf={({ host }) => host}
      sorting={{ column: 'rate', descending: true }}
      onOpen={({ host }) => props.onOpen(host)}
      empty={props.empty}
    />
  );
}

function groupByHost(sessions: readonly RatedSession[]): readonly Host[] {
  const hosts = new Map<string, Host>();
  for (const session of sessions) {
    const host = hostOf(session);
    if (host === null) continue;
    const group = hosts.get(host) ?? { host, names: [], sessions: 0, ephemerals: 0, perSecond: null };
    hosts.set(host, group);
    group.sessions += 1;
    group.ephemerals += session.ephemerals;
    if (session.perSecond !== null) group.perSecond = (group.perSecond ?? 0) + session.perSecond;
    if (session.name !== undefined) group.names.push(session.name);
  }
  return [...hosts.values()].map((host) => ({ ...host, names: uniqueTexts(host.names) }));
}
