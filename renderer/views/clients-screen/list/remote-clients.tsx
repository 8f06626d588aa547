/** The sessions that the servers of a remote cluster report, singly or by host. */

import { useMemo, useState } from 'react';
import type { RatedSession } from '#api/tree/session-rates.ts';
import { hexId, parseId } from '#base/ids.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { clientRoute } from '#renderer/store/clients-route.ts';
import { entryRoutes } from '#renderer/store/route.ts';
import { Banner } from '#renderer/ui/banner.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { Switch } from '#renderer/ui/switch.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { ClientPanel } from '../panel/client-panel.tsx';
import { HostTable, hostOf } from './host-table.tsx';
import { ListToolbar } from './list-toolbar.tsx';
import { SessionTable } from './session-table.tsx';
import { useSessions } from './use-sessions.ts';

export function RemoteClients({ selected }: { readonly selected: string | null }) {
  const t = useTranslate();
  const { navigate } = useOperations();
  const { snapshot, refresh } = useSessions();
  const [text, setText] = useState('');
  const [isByHost, setByHost] = useState(false);
  const rows = useFiltered(snapshot.sessions, text);
  const empty = <Message kind="empty" title={t(text === '' ? 'clients.none' : 'clients.noMatch')} />;
  const showHost = (host: string): void => {
    setText(host);
    setByHost(false);
  };
  return (
    <>
      <ListToolbar
        snapshot={snapshot}
        total={snapshot.sessions?.length ?? 0}
        searchLabel={t('sessions.search')}
        text={text}
        onText={setText}
        onRefresh={refresh}
      >
        <Switch label={t('sessions.byHost')} on={isByHost} onChange={setByHost} />
      </ListToolbar>
      {snapshot.failure !== null && (
        <Banner tone="bad">
          <FailureText failure={snapshot.failure} />
        </Banner>
      )}
      <div className="flex min-h-0 grow">
        <div className="flex min-w-0 grow flex-col">
          {snapshot.sessions === null ? (
            snapshot.failure === null && <Message kind="waiting" title={t('clients.reading')} />
          ) : isByHost ? (
            <HostTable rows={rows} empty={empty} onOpen={showHost} />
          ) : (
            <SessionTable
              rows={rows}
              atMs={snapshot.atMs}
              selected={selected === null ? null : parseId(selected)}
              empty={empty}
              onOpen={(id) => navigate(clientRoute(hexId(id)))}
            />
          )}
        </div>
        <ClientPanel client={selected} onClose={() => navigate(entryRoutes.clients)} />
      </div>
      <p className="shrink-0 border-t border-line px-3 py-1.5 text-xs text-ink-3">{t('requests.remote')}</p>
    </>
  );
}

/** Matches the id, name, address or identities. A whole host matches only itself, so 10.0.0.1 excludes 10.0.0.12. */
function useFiltered(all: readonly RatedSession[] | null, text: string): readonly RatedSession[] {
  const localize = useLocalize();
  return useMemo(() => {
    const query = text.trim().toLowerCase();
    if (all === null || query === '') return all ?? [];
    const ofHost = all.filter((session) => hostOf(session) === query);
    if (ofHost.length > 0) return ofHost;
    return all.filter(({ id, name = '', client }) => {
      const fields = [hexId(id), localize(name)];
      if (client.kind === 'connected')
        fields.push(
          client.address,
          ...(client.identities ?? []).map((login) => `${login.scheme}:${login.id}`),
        );
      return id === query || fields.some((field) => field.toLowerCase().includes(query));
    });
  }, [all, text, localize]);
}
