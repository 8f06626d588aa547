/** The benchmarks of `npm run bench` in execution order, and the names accepted by `--only`. */
import type { Measure } from './measure.ts';
import { coldStartBenchmark, failoverBenchmarks, idleFailoverBenchmarks } from './measures/failover.ts';
import { idleCpuBenchmark } from './measures/idle-cpu.ts';
import { latencyBenchmark, loadBenchmarks, sessionBenchmark, watchBenchmark } from './measures/load.ts';
import { idleMemoryBenchmark, loadedMemoryBenchmark } from './measures/memory.ts';
import { restartBenchmark, scaleBenchmarks } from './measures/scale.ts';
import { storeBenchmark } from './measures/store.ts';

export const usualMeasures: readonly Measure[] = [
  coldStartBenchmark,
  idleMemoryBenchmark,
  idleCpuBenchmark,
  latencyBenchmark,
  ...loadBenchmarks,
  sessionBenchmark,
  watchBenchmark,
  loadedMemoryBenchmark,
  ...failoverBenchmarks,
];

/** These leave their znodes in place, so the final restart has to load all of them. */
const scale: readonly Measure[] = [storeBenchmark, ...scaleBenchmarks, restartBenchmark];

const all: readonly Measure[] = [...usualMeasures, ...idleFailoverBenchmarks, ...scale];

const groups: ReadonlyMap<string, readonly Measure[]> = new Map([
  ['load', loadBenchmarks],
  ['failover', [coldStartBenchmark, ...failoverBenchmarks]],
  ['idle-failover', idleFailoverBenchmarks],
  ['scale', scale],
  ...all.map((benchmark) => [benchmark.name, [benchmark]] as const),
]);

export const measureNames: readonly string[] = [...groups.keys()];

/** Returns null if any name is unknown. */
export function measuresNamed(names: readonly string[]): readonly Measure[] | null {
  if (!names.every((name) => groups.has(name))) return null;
  const chosen = new Set(names.flatMap((name) => groups.get(name) ?? []));
  return all.filter((benchmark) => chosen.has(benchmark));
}
