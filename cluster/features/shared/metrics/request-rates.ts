/** Derives the rates of operations and errors from the counts in the record of requests. */

import { errorMetrics, operationMetrics, type RequestMetric } from '#api/history/metrics.ts';
import type { MetricValue } from './series.ts';

/** The counts only increase. A reset of the ensemble replaces the whole object. */
export interface RequestTotals {
  readonly byOperation: ReadonlyMap<string, number>;
  readonly byError: ReadonlyMap<string, number>;
}

interface Counted {
  readonly totals: RequestTotals;
  readonly counts: ReadonlyMap<RequestMetric, number>;
  readonly atMs: number;
}

export class RequestRates {
  #before: Counted | null = null;

  /** The rates per second since the previous call. */
  sample(totals: RequestTotals, atMs: number): readonly MetricValue[] {
    const counts = new Map([
      ...countsOf(totals.byOperation, operationMetrics, 'otherOperations'),
      ...countsOf(totals.byError, errorMetrics, 'otherErrors'),
    ]);
    const before = this.#before;
    this.#before = { totals, counts, atMs };
    if (before?.totals !== totals || atMs <= before.atMs) return [];
    return [...counts].map(([metric, count]) => ({
      member: null,
      metric,
      value: ((count - (before.counts.get(metric) ?? 0)) * 1_000) / (atMs - before.atMs),
    }));
  }
}

function countsOf(
  byName: ReadonlyMap<string, number>,
  metrics: readonly RequestMetric[],
  other: RequestMetric,
): ReadonlyMap<RequestMetric, number> {
  const counts = new Map(metrics.map((metric) => [metric, 0]));
  for (const [name, count] of byName) {
    const metric = metrics.find((it) => it === name) ?? other;
    counts.set(metric, (counts.get(metric) ?? 0) + count);
  }
  return counts;
}
