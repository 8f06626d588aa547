/** The Clusters screen: unfinished repairs, and a row for each saved connection and local ensemble. */

import { Plus } from 'lucide-react';
import type { IncidentSummary } from '#api/outage/incidents.ts';
import { serverLabel } from '#features/production/outage/diagnosis/report/server-rows.ts';
import { joinText } from '#i18n/message.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { Banner } from '#renderer/ui/banner.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { ScrollRegion } from '#renderer/ui/scroll-region.tsx';
import { useLocalInstances } from '../frame/use-local-instances.ts';
import { incidentRoute } from '../incidents-screen/use-incident.ts';
import { useQuery } from '../shared/commands/use-query.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import { FailureText } from '../shared/text/failure-text.tsx';
import { ConnectionRow, LocalRow } from './cluster-rows.tsx';
import { EnvironmentTag } from './connections/environment-tag.tsx';
import type { SavedConnection } from './connections/use-connections.ts';
import { useConnections } from './connections/use-connections.ts';
import { useMonitored } from './use-monitored.ts';

const headings = [
  'clusters.cluster',
  'clusters.health',
  'clusters.lastCheck',
  'clusters.lastBackup',
  'clusters.incident',
] as const;

export function ClustersScreen() {
  const t = useTranslate();
  const { dispatch } = useOperations();
  const { saved, query } = useConnections();
  const { instances } = useLocalInstances();
  const monitored = useMonitored();
  const listed = useQuery('incident.list', {}, { everyMs: 5_000 }).query;
  const incidents = listed.last?.value.filter(({ state }) => state === 'open');
  const failed = query.kind === 'failed' ? query : listed;
  return (
    <div className="@container flex flex-col gap-3 p-4">
      <div className="flex items-center justify-between gap-3">
        <h2 className="text-xl font-semibold">{t('nav.clusters')}</h2>
        <Button
          icon={<Plus size="0.875rem" aria-hidden />}
          onClick={() =>
            dispatch({ kind: 'frame.changed', change: { connections: { kind: 'edit', id: null } } })
          }
        >
          {t('connections.new')}
        </Button>
      </div>
      {failed.kind === 'failed' && (
        <Banner tone="bad">
          <FailureText failure={failed.failure} />
        </Banner>
      )}
      {incidents?.map((it) => (
        <UnfinishedRepair
          key={it.id}
          incident={it}
          connection={saved.find(({ id }) => id === it.connectionId)}
        />
      ))}
      <ScrollRegion
        label={t('nav.clusters')}
        className="relative overflow-x-auto rounded-lg border border-line bg-surface"
      >
        <table className="w-full text-left [&_:is(td,th)]:px-3 [&_:is(td,th)]:py-2 @max-3xl:[&_:is(td,th)]:px-1.5">
          <thead className="text-xs text-ink-2">
            <tr className="*:font-medium">
              {headings.map((key) => (
                <th key={key}>{t(key)}</th>
              ))}
              <th>
                <span className="sr-only">{t('clusters.actions')}</span>
              </th>
            </tr>
          </thead>
          <tbody className="*:border-t *:border-line">
            {saved.map((it) => (
              <ConnectionRow
                key={it.id}
                connection={it}
                status={monitored.find(({ id }) => id === it.id)}
                incidents={incidents?.filter(({ connectionId }) => connectionId === it.id)}
              />
            ))}
            {instances.map((it) => (
              <LocalRow
                key={it.dataFolder}
                instance={it}
                incidents={incidents?.filter(({ dataFolder }) => dataFolder === it.dataFolder)}
              />
            ))}
          </tbody>
        </table>
      </ScrollRegion>
      <p className="text-ink-2">{t(query.last?.value.length === 0 ? 'connections.none' : 'clusters.help')}</p>
    </div>
  );
}

function UnfinishedRepair({
  incident: { id, title, repair },
  connection,
}: {
  readonly incident: IncidentSummary;
  readonly connection: SavedConnection | undefined;
}) {
  const t = useTranslate();
  const localize = useLocalize();
  const { navigate } = useOperations();
  if (repair === undefined) return null;
  const namesOf = (state: 'stopped' | 'unknown') =>
    localize(joinText(repair.servers.filter(({ lastState }) => lastState === state).map(serverLabel), ', '));
  const [stopped, unknown] = [namesOf('stopped'), namesOf('unknown')];
  return (
    <Banner
      tone="warn"
      action={
        <Button tone="primary" className="shrink-0" onClick={() => navigate(incidentRoute(id, 'plan'))}>
          {t('clusters.resume')}
        </Button>
      }
    >
      <p className="flex flex-wrap items-center gap-2 font-semibold">
        {t('clusters.unfinished', { name: connection?.name ?? localize(title) })}
        {connection && <EnvironmentTag environment={connection.environment} />}
      </p>
      {stopped !== '' && <p>{t('clusters.leftStopped', { servers: stopped })}</p>}
      {unknown !== '' && <p>{t('clusters.leftUnknown', { servers: unknown })}</p>}
      {stopped + unknown === '' && <p>{t('clusters.noneStopped')}</p>}
    </Banner>
  );
}
