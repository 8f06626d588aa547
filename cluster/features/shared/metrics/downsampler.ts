/** Downsamples metrics to their mean, or to their maximum where a mean would hide spikes. */
import type { Metric } from '#api/history/metrics.ts';
import type { MetricValue } from './series.ts';

const peakMetrics: ReadonlySet<Metric> = new Set<Metric>([
  'readP99',
  'readP999',
  'writeP99',
  'writeP999',
  'fsyncP99',
  'term',
  'lag',
  'loopLag',
  'clientFailures',
  'clientWriteP99',
  'clientWriteP999',
  'clientReadP99',
  'clientReadP999',
]);

interface Aggregate {
  readonly labels: Omit<MetricValue, 'value'>;
  sum: number;
  max: number;
  count: number;
}

export class Downsampler {
  readonly #aggregates = new Map<string, Aggregate>();
  count = 0;

  add(values: readonly MetricValue[]): void {
    this.count += 1;
    for (const { member, metric, value } of values) {
      const key = `${member} ${metric}`;
      const aggregate = this.#aggregates.get(key);
      if (aggregate === undefined) {
        this.#aggregates.set(key, { labels: { member, metric }, sum: value, max: value, count: 1 });
        continue;
      }
      aggregate.sum += value;
      aggregate.max = Math.max(aggregate.max, value);
      aggregate.count += 1;
    }
  }

  values(): readonly MetricValue[] {
    return [...this.#aggregates.values()].map(({ labels, sum, max, count }) => ({
      ...labels,
      value: peakMetrics.has(labels.metric) ? max : sum / count,
    }));
  }
}
