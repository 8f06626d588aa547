/** The states and the data of the servers, beside the plan. */

import type { IncidentServer } from '#api/outage/incidents.ts';
import type { RemoteServerStatus } from '#api/remote/remote-status.ts';
import { serverRows, serverTitle } from '#features/production/outage/diagnosis/report/server-rows.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { Tag } from '#renderer/ui/tag.tsx';
import { serverTone, useFormatShortState } from '../overview-screen/remote/server-state.tsx';
import { HistoryChart } from '../recovery-screen/copies/history-chart.tsx';
import { ServerText } from '../shared/text/server-text.tsx';
import { Pending } from './parts.tsx';
import type { IncidentProps } from './use-incident.ts';
import { useComparison, useOwnCluster } from './use-incident.ts';

const states = {
  serving: ['idle', 'incident.serving'],
  running: ['warn', 'incident.running'],
  stopped: ['bad', 'process.stopped'],
  unknown: ['idle', 'restart.unknown'],
} as const;

/** A polled address belongs to a server if it has its host name, or a port that no other server has. */
function findPolled(
  server: IncidentServer,
  all: readonly IncidentServer[],
  polled: readonly RemoteServerStatus[],
) {
  const { name, clientPort } = server;
  const hasOwnPort = all.every((it) => it === server || it.clientPort !== clientPort);
  const matches = polled.filter(
    ({ address }) =>
      address.startsWith(`${name}:`) ||
      address.startsWith(`${name}.`) ||
      (hasOwnPort && address.endsWith(`:${clientPort}`)),
  );
  return matches.length === 1 ? matches[0] : undefined;
}

export function ServerStates({ incident }: IncidentProps) {
  const t = useTranslate();
  const formatState = useFormatShortState();
  const polled = useOwnCluster(incident)?.servers ?? [];
  const { servers } = incident.progress;
  if (servers.length === 0) return null;
  return (
    <Panel
      title={t('incident.serverStates')}
      aside={polled.length > 0 && <span className="text-xs text-ink-3">{t('incident.live')}</span>}
    >
      <ul className="flex flex-col gap-1 px-3 pb-3">
        {[...servers.entries()].map(([position, server]) => {
          const live = findPolled(server, servers, polled);
          const [tone, label] = states[server.lastState];
          return (
            <li key={position} className="flex flex-wrap items-center gap-x-2">
              <span className="mr-auto font-medium break-all">
                <ServerText text={serverTitle(server)} />
              </span>
              {live === undefined && <span className="text-xs text-ink-3">{t('incident.lastKnown')}</span>}
              <Tag tone={live ? serverTone(live) : tone}>{live ? formatState(live) : t(label)}</Tag>
            </li>
          );
        })}
      </ul>
    </Panel>
  );
}

export function ServerData({ incident }: IncidentProps) {
  const t = useTranslate();
  const { latest, servers, hasDataFiles } = incident.progress;
  const query = useComparison(incident, latest);
  if (!hasDataFiles || latest === null) return null;
  if (query.last === null) return <Pending query={query} />;
  const { comparison } = query.last.value;
  return (
    <div className="@container">
      <HistoryChart
        isCompact
        title={t('incident.collectedData')}
        view={comparison}
        rows={serverRows(comparison, latest, servers).current}
      />
    </div>
  );
}
