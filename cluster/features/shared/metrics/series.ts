/**
 * Fixed-interval time series in ring buffers. A metric is dropped once it has no value in the retained
 * samples.
 */
import type { Metric, MetricBlock } from '#api/history/metrics.ts';

/** `member` is null for the metrics of the workload and of the recorded requests. */
export interface MetricValue {
  readonly member: number | null;
  readonly metric: Metric;
  readonly value: number;
}

interface Ring extends Omit<MetricValue, 'value'> {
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

  add(atMs: number, values: readonly MetricValue[]): void {
    const slot = this.#count % this.#length;
    this.#timesMs[slot] = atMs;
    for (const [key, ring] of this.#rings) {
      ring.values[slot] = Number.NaN;
      if (this.#count - ring.newest >= this.#length) this.#rings.delete(key);
    }
    for (const { member, metric, value } of values) {
      const ring = this.#ringOf(member, metric);
      ring.values[slot] = value;
      ring.newest = this.#count;
    }
    this.#count += 1;
  }

  /** The retained samples in the range [from, to). */
  block({ from, to }: { readonly from: number; readonly to: number }): MetricBlock {
    const slots: number[] = [];
    for (let number = Math.max(from, this.first); number < Math.min(to, this.#count); number += 1)
      slots.push(number % this.#length);
    const columns = [...this.#rings.values()]
      .filter(({ newest }) => newest >= from)
      .map(({ member, metric, values }) => ({
        member,
        metric,
        values: slots.map((slot) => roundValue(values[slot] ?? Number.NaN)),
      }))
      .filter(({ values }) => values.some((value) => value !== null));
    return { stepMs: this.#stepMs, timesMs: slots.map((slot) => this.#timesMs[slot] ?? 0), columns };
  }

  #ringOf(member: number | null, metric: Metric): Ring {
    const key = `${member} ${metric}`;
    const existing = this.#rings.get(key);
    if (existing !== undefined) return existing;
    const values = new Float32Array(this.#length).fill(Number.NaN);
    const ring: Ring = { member, metric, values, newest: this.#count };
    this.#rings.set(key, ring);
    return ring;
  }
}

/** Reduces message size: three decimals below 100, integers otherwise. */
function roundValue(value: number): number | null {
  if (Number.isNaN(value)) return null;
  return value >= 100 ? Math.round(value) : Math.round(value * 1_000) / 1_000;
}
