/** The clients of a local ensemble, and the sessions that Muster cannot see. */

import { useMemo, useState } from 'react';
import { clientsListedMax } from '#api/traffic/clients.ts';
import { hexId } from '#base/ids.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { clientRoute } from '#renderer/store/clients-route.ts';
import { Banner } from '#renderer/ui/banner.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { usePolledQuery } from '../../shared/commands/use-polled-query.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { clientRows, unobservedSessions } from './client-rows.ts';
import { ClientTable } from './client-table.tsx';
import { ListToolbar } from './list-toolbar.tsx';
import { useSessions } from './use-sessions.ts';

export function LocalClients() {
  const t = useTranslate();
  const localize = useLocalize();
  const { navigate } = useOperations();
  const { snapshot, refresh } = useSessions();
  const { query, refetch } = usePolledQuery(
    'client.list',
    { client: null, count: clientsListedMax },
    { everyMs: 2_000 },
  );
  const fired = usePolledQuery('watch.fired', { path: null, client: null, count: 200 }, { everyMs: 4_000 })
    .query.last?.value.watches;
  const [text, setText] = useState('');
  const list = query.last?.value;
  const unobserved = useMemo(() => (list ? unobservedSessions(snapshot, list) : []), [snapshot, list]);
  const rows = useMemo(() => {
    const wanted = text.trim().toLowerCase();
    const matches = (fields: () => readonly unknown[]) =>
      wanted === '' || fields().join('\n').toLowerCase().includes(wanted);
    return clientRows(
      (list?.clients ?? []).filter(({ name, process, sessions }) =>
        matches(() => [
          localize(name),
          process?.program,
          process?.pid,
          ...sessions.flatMap(({ id, address }) => [hexId(id), address]),
        ]),
      ),
      unobserved.filter(({ id, name = '', client }) =>
        matches(() => [localize(name), hexId(id), client.kind === 'connected' ? client.address : '']),
      ),
      fired ?? [],
    );
  }, [list, unobserved, fired, text, localize]);
  const omitted = list === undefined ? 0 : list.total - list.clients.length;
  return (
    <>
      <ListToolbar
        snapshot={snapshot}
        total={
          snapshot.sessions?.filter(({ isOwn, owner }) => !isOwn && owner?.role !== 'console').length ?? 0
        }
        searchLabel={t('clients.search')}
        text={text}
        onText={setText}
        onRefresh={() => {
          refresh();
          refetch();
        }}
      >
        {omitted > 0 && (
          <p className="text-xs font-medium text-warn">{t('clients.omitted', { count: omitted })}</p>
        )}
      </ListToolbar>
      {(query.kind === 'failed' || snapshot.failure !== null) && (
        <Banner tone="warn">
          {query.kind === 'failed' ? (
            <FailureText failure={query.failure} />
          ) : (
            snapshot.failure && <FailureText failure={snapshot.failure} />
          )}
        </Banner>
      )}
      {list === undefined ? (
        query.kind === 'waiting' && <Message kind="waiting" title={t('clients.reading')} />
      ) : (
        <ClientTable
          rows={rows}
          atMs={snapshot.atMs}
          onOpen={({ key }) => navigate(clientRoute(key))}
          empty={
            text === '' ? (
              <Message kind="empty" title={t('clients.none')} detail={t('clients.noneDetail')} />
            ) : (
              <Message kind="empty" title={t('clients.noMatch')} />
            )
          }
        />
      )}
    </>
  );
}
