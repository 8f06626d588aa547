/**
 * Fixed-interval time series in ring buffers. A metric is dropped once it has no value in the retained
 * samples.
 */
import type { Metric, MetricBlock } from '../../api/metrics.ts';

/** `member` is null for workload metrics. */
export interface Figure {
  readonly member: number | null;
  readonly metric: Metric;
  readonly value: number;
}

interface Ring extends Omit<Figure, 'value'> {
  /** NaN marks a missing value. */
  readonly values: Float32Array;
  /** Number of the newest sample that has a value. */
  newest: number;
}

export class Series {
  readonly #stepMs: number;
  readonly #length: number;
  readonly #timesMs: Float64Array;
  readonly #rings = new Map<string, Ring>();
  #count = 0;

  constructor({ stepMs, length }: { readonly stepMs: number; readonly length: number }) {
    this.#stepMs = stepMs;
    this.#length = length;
    this.#timesMs = new Float64Array(length);
  }

  /** Total number of samples added, which is also the number of the next sample. */
  get count(): number {
    return this.#count;
  }

  /** Number of the oldest retained sample. */
  get first(): number {
    return Math.max(0, this.#count - this.#length);
  }

  add(atMs: number, figures: readonly Figure[]): void {
    const at = this.#count % this.#length;
    this.#timesMs[at] = atMs;
    for (const [key, ring] of this.#rings) {
      ring.values[at] = Number.NaN;
      if (this.#count - ring.newest >= this.#length) this.#rings.delete(key);
    }
    for (const { member, metric, value } of figures) {
      const ring = this.#ringOf(member, metric);
      ring.values[at] = value;
      ring.newest = this.#count;
    }
    this.#count += 1;
  }

  /** The retained samples in the range [from, to). */
  block({ from, to }: { readonly from: number; readonly to: number }): MetricBlock {
    const numbers: number[] = [];
    for (let number = Math.max(from, this.first); number < Math.min(to, this.#count); number += 1)
      numbers.push(number % this.#length);
    const columns = [...this.#rings.values()]
      .filter(({ newest }) => newest >= from)
      .map(({ member, metric, values }) => ({
        member,
        metric,
        values: numbers.map((at) => shortened(values[at] ?? Number.NaN)),
      }))
      .filter(({ values }) => values.some((value) => value !== null));
    return { stepMs: this.#stepMs, timesMs: numbers.map((at) => this.#timesMs[at] ?? 0), columns };
  }

  #ringOf(member: number | null, metric: Metric): Ring {
    const key = `${member} ${metric}`;
    const known = this.#rings.get(key);
    if (known !== undefined) return known;
    const values = new Float32Array(this.#length).fill(Number.NaN);
    const made: Ring = { member, metric, values, newest: this.#count };
    this.#rings.set(key, made);
    return made;
  }
}

/** Reduces message size: three decimals below 100, integers otherwise. */
function shortened(value: number): number | null {
  if (Number.isNaN(value)) return null;
  return value >= 100 ? Math.round(value) : Math.round(value * 1_000) / 1_000;
}
