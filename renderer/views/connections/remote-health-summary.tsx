/** One-line health summary of a remote ensemble, linking to the Overview. */
import { CircleHelp } from 'lucide-react';
import { useTranslate } from '../../i18n/language-context.tsx';
import { remoteHealth } from '../../store/remote-health.ts';
import { entryRoutes, routeHash } from '../../store/route.ts';
import { selectIsLive } from '../../store/selectors.ts';
import { useSelect } from '../../store/store-context.tsx';
import { classNames } from '../../ui/class-names.ts';
import { healthStyles } from '../frame/health-styles.ts';
import { formatRemoteHealth } from '../frame/health-text.ts';

const unknownStyle = { icon: CircleHelp, colors: 'bg-sunken text-ink-2' } as const;

export function RemoteHealthSummary() {
  const t = useTranslate();
  const remote = useSelect((state) => state.remote);
  const live = useSelect(selectIsLive);
  if (remote === null) return <p className="truncate text-ink-3">{t('health.unknown')}</p>;
  const { level } = remoteHealth(remote);
  const { icon: Icon, colors } =
    level === 'unknown' ? unknownStyle : healthStyles[level === 'noSession' ? 'noQuorum' : level];
  return (
    <a
      href={routeHash(entryRoutes.overview)}
      className={classNames(
        'flex h-7 min-w-0 items-center gap-1.5 rounded-md px-2 font-medium hover:brightness-97',
        live ? colors : 'bg-sunken bg-hatched text-ink-2',
      )}
    >
      <Icon size="1rem" className="shrink-0" aria-hidden />
      <span role="status" className="truncate">
        {formatRemoteHealth(t, remote)}
      </span>
    </a>
  );
}
