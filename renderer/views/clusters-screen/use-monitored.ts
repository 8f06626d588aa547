/** Polls the health of the open connections. */

import { healthAgeMsMax } from '#api/remote/connection-rules.ts';
import type { MonitoredCluster } from '#api/remote/connections.ts';
import { selectNow } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useQuery } from '../shared/commands/use-query.ts';

/** An old response, as after system sleep or after Muster has stopped, makes the health unknown. */
export function useMonitored(): readonly MonitoredCluster[] {
  const { last } = useQuery('connection.health', { scope: 'computer' }, { everyMs: 2_000 }).query;
  const isOutdated = useSelect((state) => last !== null && selectNow(state) - last.atMs > healthAgeMsMax);
  const clusters = last?.value ?? [];
  if (!isOutdated) return clusters;
  return clusters.map((it) => ({
    ...it,
    health: { ...it.health, level: 'unknown', unresponsive: undefined, unknownReason: 'outdated' },
  }));
}
