/** The rows of the Clusters screen. */

import type { ReactNode } from 'react';
import type { RunningInstance } from '#api/ensemble/instances.ts';
import type { IncidentSummary } from '#api/outage/incidents.ts';
import type { RestartCheck } from '#api/outage/restart-check.ts';
import type { MonitoredCluster } from '#api/remote/connections.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { entryRoutes, routeHash } from '#renderer/store/route.ts';
import { classNames } from '#renderer/ui/class-names.ts';
import { Tag } from '#renderer/ui/tag.tsx';
import { formatShortHealth } from '../frame/health-headline.ts';
import { healthStyles } from '../frame/health-styles.ts';
import { useInstanceTitle, useLocalInstances } from '../frame/use-local-instances.ts';
import { incidentRoute } from '../incidents-screen/use-incident.ts';
import { isOutdated } from '../overview-screen/remote/outdated-check.ts';
import { useQuery } from '../shared/commands/use-query.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import { FailureText } from '../shared/text/failure-text.tsx';
import { ServerText } from '../shared/text/server-text.tsx';
import { useAge } from '../shared/text/use-age.ts';
import { ConnectionActions } from './connection-actions.tsx';
import { EnvironmentTag } from './connections/environment-tag.tsx';
import { RemoteHealthLabel } from './connections/remote-health-summary.tsx';
import type { SavedConnection } from './connections/use-connections.ts';
import { useConnections } from './connections/use-connections.ts';

const slowPoll = { everyMs: 30_000 };

interface OpenIncidents {
  /** Undefined while they are not known. */
  readonly incidents: readonly IncidentSummary[] | undefined;
}

export function ConnectionRow({
  connection,
  status,
  incidents,
}: {
  readonly connection: SavedConnection;
  readonly status: MonitoredCluster | undefined;
} & OpenIncidents) {
  const t = useTranslate();
  const ageOf = useAge();
  const { navigate } = useOperations();
  const { goTo } = useConnections();
  const { id, name, servers, environment, address, isAsked, startProblem, hosts: sources = [] } = connection;
  const backup = useQuery('connection.lastBackup', { id }, slowPoll).query;
  const check = useQuery('incident.readRestart', { sources }, { ...slowPoll, isEnabled: sources.length > 0 })
    .query.last?.value.check;
  return (
    <tr>
      <NameCell
        name={name}
        detail={servers}
        onOpen={() => (isAsked ? navigate(entryRoutes.overview) : goTo(connection))}
      >
        <EnvironmentTag environment={environment} />
      </NameCell>
      <td>
        {status ? (
          <RemoteHealthLabel health={status.health} />
        ) : (
          <Tag tone="idle">{t(address === null ? 'clusters.notMonitored' : 'health.unknown')}</Tag>
        )}
        {check && <RestartWarning servers={check.servers} />}
        {address === null && startProblem && (
          <p className="max-w-64 text-xs text-bad">
            <ServerText text={startProblem} />
          </p>
        )}
      </td>
      <td>
        {status?.checkedAtMs ? ageOf(status.checkedAtMs) : t('common.unknown')}
        {check && (
          <p className="text-xs text-ink-2">
            {isOutdated(check, status?.health)
              ? t('clusters.checkOutdated')
              : t('clusters.restartCheck', { age: ageOf(check.checkedAtMs) })}
          </p>
        )}
      </td>
      <td>
        {backup.last && <BackupAge {...backup.last.value} />}
        {backup.kind === 'failed' && <FailureText failure={backup.failure} />}
      </td>
      <IncidentsCell incidents={incidents} />
      <td>
        <ConnectionActions connection={connection} />
      </td>
    </tr>
  );
}

/** A later change of the health does not correct a file, so this stays until the next check. */
function RestartWarning({ servers }: Pick<RestartCheck, 'servers'>) {
  const t = useTranslate();
  if (servers.every(({ safe }) => safe === 'yes')) return null;
  const isUnsafe = servers.some(({ safe }) => safe === 'no');
  return (
    <p className="mt-1">
      <Tag tone={isUnsafe ? 'bad' : 'warn'}>{t(isUnsafe ? 'clusters.unsafe' : 'clusters.safetyUnknown')}</Tag>
    </p>
  );
}

export function LocalRow({ instance, incidents }: OpenIncidents & { readonly instance: RunningInstance }) {
  const t = useTranslate();
  const [ageOf, titleOf] = [useAge(), useInstanceTitle()];
  const { navigate } = useOperations();
  const { instances, goTo, checkedAtMs } = useLocalInstances();
  const { dataFolder, health, isAsked, isRehearsal } = instance;
  // Only the console of an ensemble lists its backups.
  const list = useQuery('backup.list', {}, { ...slowPoll, isEnabled: isAsked }).query.last?.value;
  const style = health && healthStyles[health.level];
  return (
    <tr>
      <NameCell
        name={titleOf(instance, instances)}
        detail={dataFolder}
        onOpen={() => (isAsked ? navigate(entryRoutes.overview) : goTo(instance))}
      >
        <Tag tone="idle">{t(isRehearsal ? 'incident.rehearsal' : 'clusters.practice')}</Tag>
      </NameCell>
      <td>
        <span
          className={classNames(
            'flex h-7 w-fit items-center gap-1.5 rounded-md px-2 font-medium whitespace-nowrap',
            style?.colors,
          )}
        >
          {style && <style.icon size="1rem" aria-hidden />}
          {health === null ? t('health.unknown') : formatShortHealth(t, health)}
        </span>
      </td>
      <td>{ageOf(checkedAtMs)}</td>
      <td>
        {isAsked && list ? (
          <BackupAge
            takenAtMs={Math.max(0, ...list.backups.map((it) => it.takenAtMs)) || null}
            unreadable={list.unreadable.length}
          />
        ) : (
          t('common.unknown')
        )}
      </td>
      <IncidentsCell incidents={incidents} />
      <td />
    </tr>
  );
}

function IncidentsCell({ incidents }: OpenIncidents) {
  const t = useTranslate();
  return (
    <td>
      {incidents?.map((it) => (
        <a
          key={it.id}
          href={routeHash(incidentRoute(it.id, it.repair ? 'plan' : 'cause'))}
          className="block py-0.5 font-medium text-accent hover:underline"
        >
          <ServerText text={it.title} />
        </a>
      )) ?? t('common.unknown')}
      {incidents?.length === 0 && t('common.none')}
    </td>
  );
}

function NameCell(props: {
  readonly name: string;
  readonly detail: string;
  readonly onOpen: () => void;
  readonly children: ReactNode;
}) {
  return (
    <th scope="row" className="font-normal">
      <div className="flex flex-wrap items-center gap-x-2">
        <button
          type="button"
          onClick={props.onOpen}
          className="min-h-6 text-left text-md font-semibold wrap-anywhere text-accent hover:underline"
        >
          {props.name}
        </button>
        {props.children}
      </div>
      <p title={props.detail} className="max-w-60 truncate font-mono text-xs text-ink-3 @max-4xl:hidden">
        {props.detail}
      </p>
    </th>
  );
}

function BackupAge({
  takenAtMs,
  unreadable,
}: {
  readonly takenAtMs: number | null;
  readonly unreadable: number;
}) {
  const t = useTranslate();
  const ageOf = useAge();
  return (
    <>
      {takenAtMs === null ? t('clusters.noBackup') : ageOf(takenAtMs)}
      {unreadable > 0 && (
        <p className="text-xs text-bad">{t('clusters.unreadable', { total: unreadable })}</p>
      )}
    </>
  );
}
