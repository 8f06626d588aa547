/** The benchmarks of `npm run bench` in execution order, and the names accepted by `--only`. */

import type { Benchmark } from './benchmark.ts';
import { cliStartBenchmark } from './benchmarks/cli-start.ts';
import { diagnosisBenchmark } from './benchmarks/diagnosis.ts';
import { exportBenchmarks } from './benchmarks/export.ts';
import { coldStartBenchmark, failoverBenchmarks, idleFailoverBenchmarks } from './benchmarks/failover.ts';
import { idleCpuBenchmark } from './benchmarks/idle-cpu.ts';
import {
  latencyBenchmark,
  loadBenchmarks,
  pacedBenchmarks,
  sessionBenchmark,
  watchBenchmark,
} from './benchmarks/load.ts';
import { idleMemoryBenchmark, loadedMemoryBenchmark } from './benchmarks/memory.ts';
import { proxyBenchmark } from './benchmarks/proxies.ts';
import { recoveryBenchmarks } from './benchmarks/recovery.ts';
import { restartBenchmark, scaleBenchmarks } from './benchmarks/scale.ts';
import { singleWriteBenchmark } from './benchmarks/single-writes.ts';
import { storeBenchmark } from './benchmarks/store.ts';
import { cClientOperations } from './generators/load-plan.ts';

export const defaultBenchmarks: readonly Benchmark[] = [
  coldStartBenchmark,
  cliStartBenchmark,
  idleMemoryBenchmark,
  idleCpuBenchmark,
  latencyBenchmark,
  ...loadBenchmarks,
  sessionBenchmark,
  watchBenchmark,
  loadedMemoryBenchmark,
  ...failoverBenchmarks,
];

/** The benchmarks that can compare Paxos with Raft. */
export const paxosBenchmarks: readonly Benchmark[] = [
  coldStartBenchmark,
  latencyBenchmark,
  ...loadBenchmarks,
  ...failoverBenchmarks,
];

const pacedWithLoads: readonly Benchmark[] = [
  ...loadBenchmarks.filter(({ name }) => cClientOperations.some((operation) => operation === name)),
  ...pacedBenchmarks,
];

/** The benchmarks that Apache's C client can run. */
export const cClientBenchmarks: readonly Benchmark[] = [singleWriteBenchmark, ...pacedWithLoads];

/** These leave their znodes in place, so the final restart has to load all of them. */
const scale: readonly Benchmark[] = [storeBenchmark, ...scaleBenchmarks, restartBenchmark];

const all: readonly Benchmark[] = [
  ...defaultBenchmarks,
  singleWriteBenchmark,
  ...pacedBenchmarks,
  ...idleFailoverBenchmarks,
  ...scale,
  ...recoveryBenchmarks,
  proxyBenchmark,
  ...exportBenchmarks,
  diagnosisBenchmark,
];

const groups: ReadonlyMap<string, readonly Benchmark[]> = new Map([
  ['load', loadBenchmarks],
  ['failover', [coldStartBenchmark, ...failoverBenchmarks]],
  ['idle-failover', idleFailoverBenchmarks],
  ['scale', scale],
  ['export', exportBenchmarks.filter(({ name }) => name.startsWith('export'))],
  ['paced', pacedWithLoads],
  ...all.map((benchmark) => [benchmark.name, withReferenceLoad(benchmark)] as const),
]);

/** A paced benchmark takes its rate from the reference load. */
function withReferenceLoad(benchmark: Benchmark): readonly Benchmark[] {
  return [...loadBenchmarks.filter(({ name }) => benchmark.name === `paced-${name}`), benchmark];
}

export const benchmarkNames: readonly string[] = [...groups.keys()];

/** Returns null if any name is unknown. */
export function selectBenchmarks(names: readonly string[]): readonly Benchmark[] | null {
  if (!names.every((name) => groups.has(name))) return null;
  const chosen = new Set(names.flatMap((name) => groups.get(name) ?? []));
  return all.filter((benchmark) => chosen.has(benchmark));
}
