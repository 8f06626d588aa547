/** The health label of a remote ensemble, and the one in its own top bar, which links to the Overview. */
import { CircleHelp } from 'lucide-react';
import { isOutage } from '#api/remote/connection-rules.ts';
import type { RemoteHealth } from '#api/remote/remote-status.ts';
import { stopwatch } from '#renderer/format/time.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { entryRoutes, routeHash } from '#renderer/store/route.ts';
import { selectIsLive, selectNow } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { ClusterName } from '../../frame/cluster-name.tsx';
import { formatRemoteHealth } from '../../frame/health-headline.ts';
import { healthStyles } from '../../frame/health-styles.ts';

const unknownStyle = { icon: CircleHelp, colors: 'bg-sunken text-ink-2' } as const;
const styles = {
  ...healthStyles,
  noLeader: healthStyles.noQuorum,
  unreachable: healthStyles.stopped,
  unverified: unknownStyle,
  unknown: unknownStyle,
} as const;

export function RemoteHealthSummary() {
  const t = useTranslate();
  const remote = useSelect((state) => state.remote);
  if (remote === null) return <p className="truncate text-ink-3">{t('health.unknown')}</p>;
  return (
    <a href={routeHash(entryRoutes.overview)} className="min-w-0 rounded-md hover:brightness-97">
      <RemoteHealthLabel
        name={remote.connection.name}
        health={remote.health}
        lacksSession={remote.findings.some(({ kind }) => kind === 'noSession')}
      />
    </a>
  );
}

export function RemoteHealthLabel({
  name,
  health,
  lacksSession = false,
}: {
  /** Omitted in a row that begins with the name. */
  readonly name?: string;
  readonly health: RemoteHealth;
  readonly lacksSession?: boolean;
}) {
  const t = useTranslate();
  const live = useSelect(selectIsLive);
  const nowMs = useSelect(selectNow);
  const { level, sinceMs, stoppedAtMs = sinceMs, dataLoss } = health;
  const { icon: Icon, colors } = styles[lacksSession || dataLoss?.isRestore === false ? 'noQuorum' : level];
  return (
    <span
      className={classNames(
        'flex h-7 w-fit max-w-full items-center gap-1.5 rounded-md px-2 font-medium',
        live ? colors : 'bg-sunken bg-hatched text-ink-2',
      )}
    >
      <Icon size="1rem" className="shrink-0" aria-hidden />
      <span aria-live="polite" className="truncate">
        {lacksSession && `${t('remote.notConnected')} · `}
        {formatRemoteHealth(t, health)}
      </span>
      {isOutage(level) && (
        <span className="font-normal whitespace-nowrap">· {stopwatch(nowMs - stoppedAtMs)}</span>
      )}
      {name !== undefined && <ClusterName name={name} />}
    </span>
  );
}
