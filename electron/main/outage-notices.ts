/** Selects the alerts of monitored clusters that need a desktop notification. */

import { isOutage } from '#api/remote/connection-rules.ts';
import type { MonitoredCluster } from '#api/remote/connections.ts';

/** A later probe must confirm an alert, so that an election causes no notification. */
const confirmationMs = 1_500;

export class OutageNotices {
  #outages = new Set<string>();
  /** The clusters that have been reported as unable to lose another server. */
  #atLimit = new Set<string>();
  /** The time of the last loss of data that has been reported for each cluster. */
  #lossesAtMs = new Map<string, number | undefined>();

  /** Returns each outage and each loss of data once, and each loss of the last spare server. An unknown state ends neither. */
  next(clusters: readonly MonitoredCluster[]) {
    const keep = (notified: ReadonlySet<string>, lasts: (health: MonitoredCluster['health']) => boolean) =>
      new Set(clusters.filter(({ id, health }) => notified.has(id) && lasts(health)).map(({ id }) => id));
    this.#outages = keep(this.#outages, ({ level }) => isOutage(level) || level === 'unknown');
    this.#atLimit = keep(
      this.#atLimit,
      ({ level, tolerance }) => level !== 'healthy' && (tolerance ?? 0) === 0,
    );
    const losses = clusters.flatMap(({ id, name, health: { dataLoss } }) =>
      dataLoss === undefined || dataLoss.atMs === this.#lossesAtMs.get(id)
        ? []
        : { id, name, problem: dataLoss.isRestore ? ('dataRestored' as const) : ('dataLost' as const) },
    );
    this.#lossesAtMs = new Map(clusters.map(({ id, health }) => [id, health.dataLoss?.atMs]));
    const problems = clusters.flatMap(({ id, name, health, checkedAtMs }) => {
      const problem = problemOf(health);
      const notified = problem === 'noTolerance' ? this.#atLimit : this.#outages;
      if (problem === null || notified.has(id) || (checkedAtMs ?? 0) - health.sinceMs < confirmationMs)
        return [];
      notified.add(id);
      return { id, name, problem };
    });
    // A notification replaces the previous one of its cluster, so the worst comes last.
    return [...problems, ...losses];
  }
}

/** A single server never has a spare, so it is not reported for that. */
function problemOf({ level, unresponsive, tolerance, working, total }: MonitoredCluster['health']) {
  if (isOutage(level)) return unresponsive ? ('notResponding' as const) : level;
  return level === 'degraded' && tolerance === 0 && working < total ? ('noTolerance' as const) : null;
}
