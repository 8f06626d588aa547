/** The record of requests as a list or in groups, beside the selected client and above the selected request. */

import { useState } from 'react';
import type { RequestFilter } from '#api/traffic/requests.ts';
import { normalizeZnodePath } from '#renderer/format/znode-path.ts';
import type { RequestsRoute } from '#renderer/store/clients-route.ts';
import { entryRoutes } from '#renderer/store/route.ts';
import { SidePanelBoundary } from '#renderer/ui/error-boundary.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { ClientPanel } from '../panel/client-panel.tsx';
import { RequestPanel } from '../trace/request-panel.tsx';
import { GroupList } from './group-list.tsx';
import { RequestFilters } from './request-filters.tsx';
import { RequestList } from './request-list.tsx';

export function RequestsPage({ route }: { readonly route: RequestsRoute }) {
  const { navigate } = useOperations();
  const { client, path, operation, result, withConsole, by, fromMs, toMs, open } = route;
  const filter: RequestFilter = {
    client,
    path: path && normalizeZnodePath(path),
    operation,
    result,
    withConsole,
  };
  const view = JSON.stringify([filter, by, fromMs, toMs]);
  // A pause ends with a change of the view.
  const [pausedView, setPausedView] = useState<string | null>(null);
  if (pausedView !== null && pausedView !== view) setPausedView(null);
  const pause = {
    isPaused: pausedView === view,
    onPause: (isOn: boolean) => setPausedView(isOn ? view : null),
  };
  const close = () => navigate({ ...route, open: null });
  return (
    <>
      <RequestFilters route={route} />
      <div className="flex min-h-0 grow basis-0">
        <div className="flex min-w-0 grow flex-col">
          {by.length === 0 ? (
            <RequestList key={view} route={route} filter={filter} pause={pause} />
          ) : (
            <GroupList key={view} route={route} filter={filter} pause={pause} />
          )}
        </div>
        <ClientPanel client={client} onClose={() => navigate(entryRoutes.clients)} />
      </div>
      <SidePanelBoundary resetKey={JSON.stringify(open)} onClose={close}>
        {open !== null && <RequestPanel key={JSON.stringify(open)} open={open} onClose={close} />}
      </SidePanelBoundary>
    </>
  );
}
