/** The interface that each benchmark implements. */
import type { Scope } from '#base/scope.ts';
import type { Engine, Ensemble } from './engine.ts';
import type { LoadGenerator } from './generators/generator.ts';
import type { Reading } from './metrics.ts';
import type { Usage } from './usage.ts';

export interface BenchmarkContext {
  readonly engine: Engine;
  /** Returns the engine's shared ensemble once it is healthy, starting it on first use. */
  getEnsemble(): Promise<Ensemble>;
  /** Closed when the benchmark ends or is interrupted. */
  readonly scope: Scope;
  readonly generator: LoadGenerator;
  readonly run: number;
  /** Scale factor for the amount of work; 1 is the default size. */
  readonly scale: number;
  /** The median throughput of an earlier benchmark on the baseline engine, or on Muster if it runs alone. */
  baselineThroughput(benchmark: string): number;
}

export interface RunReadings {
  readonly readings: readonly Reading[];
  /** CPU usage, for benchmarks that may be CPU-bound. */
  readonly usage?: Usage;
}

export interface Benchmark {
  readonly name: string;
  readonly text: string;
  /** Adds an unmeasured first run for JIT compilation. */
  readonly warmUp: boolean;
  /** Limits the runs of slow or stable benchmarks. 0 skips the engine. */
  readonly runsMax: (engine: Engine['name']) => number;
  readonly run: (context: BenchmarkContext) => Promise<RunReadings>;
}
