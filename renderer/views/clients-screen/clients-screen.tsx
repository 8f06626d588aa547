/** The Clients screen: who is connected, their requests, and the watches by path. */

import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { allRequests } from '#renderer/store/clients-route.ts';
import { entryRoutes } from '#renderer/store/route.ts';
import { selectRoute } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { Tabs } from '#renderer/ui/tabs.tsx';
import { useCan } from '../shared/capabilities/use-can.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import { LocalClients } from './list/local-clients.tsx';
import { RemoteClients } from './list/remote-clients.tsx';
import { RequestsPage } from './requests/requests-page.tsx';
import { WatchTable } from './watch-table.tsx';

const pages = {
  list: entryRoutes.clients,
  requests: allRequests,
  watches: { screen: 'clients', part: 'watches', path: '' },
} as const;

export function ClientsScreen() {
  const t = useTranslate();
  const { navigate } = useOperations();
  const current = useSelect(selectRoute);
  const hasRecord = useCan('requests');
  const route = current.screen === 'clients' ? current : pages.list;
  const requests = route.part === 'requests' ? route : allRequests;
  return (
    <div className="flex h-full flex-col bg-surface">
      <h2 className="sr-only">{t('clients.views')}</h2>
      <Tabs
        label={t('clients.views')}
        // A client of a remote cluster has no requests, so it opens beside the list.
        value={!hasRecord && requests.client !== null ? 'list' : route.part}
        onChoose={(part) => navigate(pages[part])}
        tabs={[
          {
            value: 'list',
            label: t('nav.clients'),
            content: hasRecord ? <LocalClients /> : <RemoteClients selected={requests.client} />,
          },
          {
            value: 'requests',
            label: t('requests.title'),
            content: hasRecord ? (
              <RequestsPage route={requests} />
            ) : (
              <Message kind="empty" title={t('requests.notRecorded')} detail={t('requests.remote')} />
            ),
          },
          {
            value: 'watches',
            label: t('sessions.watchesByPath'),
            content: <WatchTable text={route.part === 'watches' ? route.path : ''} />,
          },
        ]}
      />
    </div>
  );
}
