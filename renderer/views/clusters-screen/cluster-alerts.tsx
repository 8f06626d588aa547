/** Shows in every top bar the monitored cluster that most needs attention. */

import { isOutage } from '#api/remote/connection-rules.ts';
import type { MonitoredCluster } from '#api/remote/connections.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { entryRoutes } from '#renderer/store/route.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useOperations } from '../shared/context/operations-context.tsx';
import { RemoteHealthLabel } from './connections/remote-health-summary.tsx';
import { useMonitored } from './use-monitored.ts';

const urgencyOf = ({ health: { level, unknownReason, dataLoss } }: MonitoredCluster) =>
  isOutage(level) || dataLoss?.isRestore === false
    ? 3
    : level === 'degraded'
      ? 2
      : Number(level === 'unverified' || unknownReason !== undefined);

export function ClusterAlerts({ includesCurrent }: { readonly includesCurrent: boolean }) {
  const t = useTranslate();
  const { visitConsole, navigate } = useOperations();
  const current = useSelect((state) => state.remote?.connection.id);
  const [first, ...others] = useMonitored()
    .filter((it) => urgencyOf(it) > 0 && (includesCurrent || it.id !== current))
    .sort((a, b) => urgencyOf(b) - urgencyOf(a) || a.health.sinceMs - b.health.sinceMs);
  if (first === undefined) return null;
  const route = others.length === 0 ? entryRoutes.overview : entryRoutes.clusters;
  return (
    <button
      type="button"
      title={t('ensembles.goTo', { name: [first, ...others].map(({ name }) => name).join(', ') })}
      onClick={() => (first.id === current ? navigate(route) : visitConsole(first.address, route))}
      className="flex max-w-[36%] shrink-0 items-center gap-1 rounded-md hover:brightness-97 *:min-w-0"
    >
      <RemoteHealthLabel name={first.name} health={first.health} />
      {others.length > 0 && <span className="shrink-0 font-semibold">+{others.length}</span>}
    </button>
  );
}
