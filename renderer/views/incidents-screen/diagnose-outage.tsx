/** Opens the incident of a connection. Its hosts are asked for once, and saved with it. */

import { Stethoscope } from 'lucide-react';
import { useState } from 'react';
import type { RemoteEnsembleView } from '#api/remote/connections.ts';
import { readTerminalKey } from '#renderer/bridge/console-navigation.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { CommandError } from '../shared/commands/command-error.tsx';
import { useCommand } from '../shared/commands/use-command.ts';
import { useQuery } from '../shared/commands/use-query.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import { ServerText } from '../shared/text/server-text.tsx';
import { HostsDialog } from './hosts-dialog.tsx';
import { incidentRoute, useMayReachHosts } from './use-incident.ts';

interface RemoteProps {
  readonly remote: RemoteEnsembleView;
}

/** An open connection keeps the settings that it had when it was opened. */
export function useSavedConnection({ connection }: RemoteEnsembleView) {
  const { query } = useQuery('connection.list', {});
  return query.last?.value.find(({ id }) => id === connection.id) ?? connection;
}

export function DiagnoseOutage({ remote }: RemoteProps) {
  const t = useTranslate();
  const { navigate } = useOperations();
  const saved = useSavedConnection(remote);
  const { id, name, hosts = [], sudo = false } = saved;
  const { state, send } = useCommand('incident.collect');
  const isReady = useMayReachHosts() === true && hosts.length > 0;
  const open = useQuery('incident.list', {}).query.last?.value.find(
    (it) => it.connectionId === id && it.state === 'open',
  );
  const [isAsking, setAsking] = useState(false);
  const diagnose = async () => {
    if (open !== undefined) return navigate(incidentRoute(open.id, 'plan'));
    if (!isReady) return setAsking(true);
    const started = await send({ key: readTerminalKey(), id: null, sources: hosts, sudo, connection: name });
    if (started.ok) navigate(incidentRoute(started.value.id));
  };
  return (
    <div className="flex flex-wrap items-center gap-x-3 gap-y-1 rounded-lg border border-line bg-surface px-3 py-2">
      <Button
        tone="primary"
        icon={<Stethoscope size="0.875rem" aria-hidden />}
        disabled={state.kind === 'running'}
        onClick={() => void diagnose()}
      >
        {t(open === undefined ? 'incident.diagnoseOutage' : 'incident.continue')}
      </Button>
      <p className="min-w-0 grow basis-64 break-words text-ink-2">
        {open !== undefined ? (
          <ServerText text={open.title} />
        ) : isReady ? (
          t('incident.collectsFrom', { hosts: hosts.join(', ') })
        ) : (
          t('incident.collects')
        )}
      </p>
      {isReady && open === undefined && (
        <Button onClick={() => setAsking(true)}>{t('incident.hosts')}</Button>
      )}
      <CommandError state={state} />
      {isAsking && <HostsDialog connection={saved} onClose={() => setAsking(false)} />}
    </div>
  );
}
