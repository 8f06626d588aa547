/** Downsamples metrics to their mean, or to their maximum where a mean would hide spikes. */
import type { Metric } from '../../api/metrics.ts';
import type { Figure } from './series.ts';

const worst: ReadonlySet<Metric> = new Set<Metric>([
  'readP99',
  'readP999',
  'writeP99',
  'writeP999',
  'fsyncP99',
  'term',
  'lag',
  'loopLag',
  'clientTroubles',
  'clientWriteP99',
  'clientWriteP999',
  'clientReadP99',
  'clientReadP999',
]);

interface Folded {
  readonly figure: Omit<Figure, 'value'>;
  sum: number;
  max: number;
  count: number;
}

export class Fold {
  readonly #folded = new Map<string, Folded>();
  count = 0;

  add(figures: readonly Figure[]): void {
    this.count += 1;
    for (const { member, metric, value } of figures) {
      const key = `${member} ${metric}`;
      const known = this.#folded.get(key);
      if (known === undefined) {
        this.#folded.set(key, { figure: { member, metric }, sum: value, max: value, count: 1 });
        continue;
      }
      known.sum += value;
      known.max = Math.max(known.max, value);
      known.count += 1;
    }
  }

  figures(): readonly Figure[] {
    return [...this.#folded.values()].map(({ figure, sum, max, count }) => ({
      ...figure,
      value: worst.has(figure.metric) ? max : sum / count,
    }));
  }
}
