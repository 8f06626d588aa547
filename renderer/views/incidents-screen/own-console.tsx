/** Moves an incident to the console of its cluster, so that the top bar and the other screens show that cluster. */

import { type ReactNode, useEffect, useEffectEvent, useState } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { IncidentTab } from '#renderer/store/route.ts';
import { Message } from '#renderer/ui/message.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { EnvironmentTag } from '../clusters-screen/connections/environment-tag.tsx';
import { OpenConnection } from '../clusters-screen/connections/open-connection.tsx';
import { useConnections } from '../clusters-screen/connections/use-connections.ts';
import { useLocalInstances } from '../frame/use-local-instances.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import type { IncidentProps } from './use-incident.ts';
import { incidentRoute } from './use-incident.ts';

export function OwnConsole({
  incident: { id, connectionId, dataFolder },
  tab,
  children,
}: IncidentProps & { readonly tab: IncidentTab; readonly children: ReactNode }) {
  const t = useTranslate();
  const { dispatch } = useOperations();
  const { saved, query, enter } = useConnections();
  // A repair needs only the hosts, so a failed tunnel or a missing password must not prevent it.
  const [isDeclined, setDeclined] = useState(false);
  // The console of another process has neither the run of this one nor its key.
  const connection = saved.find((it) => it.id === connectionId && !it.isAsked && !it.isElsewhere);
  const local = useLocalInstances().others.find((it) => it.dataFolder === dataFolder);
  const address = (connection ?? local)?.address ?? null;
  const route = incidentRoute(id, tab);
  const move = useEffectEvent((to: string) => enter(to, route));
  useEffect(() => {
    if (address !== null) move(address);
  }, [address]);
  if (address !== null || (connectionId !== undefined && query.last === null && query.kind === 'waiting'))
    return <Message kind="waiting" title={t('app.opening')} />;
  if (connection === undefined || isDeclined) return children;
  return (
    <Panel
      title={t('connections.open', { name: connection.name })}
      aside={<EnvironmentTag environment={connection.environment} />}
      className="mx-auto mt-8 max-w-xl"
    >
      <div className="px-3 pb-4">
        <OpenConnection
          connection={connection}
          route={route}
          closeLabel={t('incident.withoutConnection')}
          onEdit={() =>
            dispatch({ kind: 'frame.changed', change: { connections: { kind: 'edit', id: connection.id } } })
          }
          onClose={() => setDeclined(true)}
        />
      </div>
    </Panel>
  );
}
