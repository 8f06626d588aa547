/** Stores recent metric samples, downsampled values for a day and chart annotations, in fixed memory. */

import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import { isChartAnnotation } from '#api/history/events.ts';
import {
  metricCoarseSamplesKept,
  metricCoarseStepMs,
  metricEventsKept,
  metricSamplesKept,
  metricStepMs,
} from '#api/history/metrics.ts';
import type { Stop } from '#base/scope.ts';
import { Downsampler } from './downsampler.ts';
import { type MetricValue, Series } from './series.ts';

/** A pause of more than this many sampling intervals is recorded as a gap. */
const gapIntervals = 5;

export class MetricHistory {
  readonly seconds = new Series({ stepMs: metricStepMs, length: metricSamplesKept });
  readonly coarse = new Series({ stepMs: metricCoarseStepMs, length: metricCoarseSamplesKept });
  readonly #intervalMs: number;
  readonly #listeners = new Set<() => void>();
  #sampledMs: number | null = null;
  #downsampler = new Downsampler();
  #events: EnsembleEvent[] = [];

  /** `intervalMs` is the usual time between samples. */
  constructor(intervalMs: number) {
    this.#intervalMs = intervalMs;
  }

  /** Annotation events with sequence numbers above `after`, oldest first. */
  events(after: number): readonly EnsembleEvent[] {
    return this.#events.filter(({ sequence }) => sequence > after);
  }

  onSample(listener: () => void): Stop {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  addSample(nowMs: number, values: readonly MetricValue[]): void {
    // After system sleep or a clock jump, an empty sample breaks the chart line.
    if (this.#sampledMs !== null && nowMs - this.#sampledMs > gapIntervals * this.#intervalMs)
      this.seconds.add(this.#sampledMs + this.#intervalMs, []);
    // Keep timestamps increasing even if the wall clock is set back.
    const atMs = Math.max(nowMs, (this.#sampledMs ?? 0) + 1);
    this.#sampledMs = atMs;
    this.seconds.add(atMs, values);
    this.#downsampler.add(values);
    if (this.#downsampler.count * this.#intervalMs >= metricCoarseStepMs) {
      this.coarse.add(atMs, this.#downsampler.values());
      this.#downsampler = new Downsampler();
    }
    for (const listener of this.#listeners) listener();
  }

  /** Ignores events that do not annotate charts. */
  addEvent(event: EnsembleEvent): void {
    if (!isChartAnnotation(event)) return;
    this.#events.push(event);
    if (this.#events.length >= 2 * metricEventsKept) this.#events = this.#events.slice(-metricEventsKept);
  }
}
