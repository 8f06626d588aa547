/** Records the latencies, elapsed time and generator CPU time of a load. */
import { percentile } from '../samples.ts';
import type { LoadResult } from './load-plan.ts';

export class Stopwatch {
  readonly #latenciesMs: Float64Array;
  #count = 0;
  #elapsedMs = 0;
  #processorMs = 0;

  constructor(countMax: number) {
    this.#latenciesMs = new Float64Array(countMax);
  }

  add(latencyMs: number): void {
    this.#latenciesMs[this.#count] = latencyMs;
    this.#count += 1;
  }

  async measure(work: () => Promise<void>): Promise<void> {
    const before = process.cpuUsage();
    const startedMs = performance.now();
    await work();
    this.#elapsedMs += performance.now() - startedMs;
    const { user, system } = process.cpuUsage(before);
    this.#processorMs += (user + system) / 1e3;
  }

  result(): LoadResult {
    const sorted = this.#latenciesMs.subarray(0, this.#count).sort();
    return {
      count: this.#count,
      elapsedMs: this.#elapsedMs,
      p50Ms: percentile(sorted, 0.5),
      p99Ms: percentile(sorted, 0.99),
      p999Ms: percentile(sorted, 0.999),
      processorMs: this.#processorMs,
    };
  }
}
