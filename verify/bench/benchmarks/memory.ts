/** Resident memory of the members, before and after the loads. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Benchmark } from '../benchmark.ts';
import { subjects } from '../metrics.ts';
import { summarise } from '../samples.ts';
import { residentBytes } from './resident-memory.ts';

const settleMs = 2_000;

/** Must run before any load, while the ensemble is fresh. */
export const idleMemoryBenchmark = memoryBenchmark('idle', subjects.idle);
export const loadedMemoryBenchmark = memoryBenchmark('loaded', subjects.loaded);

function memoryBenchmark(name: string, subject: string): Benchmark {
  return {
    name,
    text: subject,
    warmUp: false,
    runsMax: () => (process.platform === 'linux' ? 1 : 0),
    run: async ({ getEnsemble }) => {
      const ensemble = await getEnsemble();
      await sleep(settleMs);
      const { median } = summarise(ensemble.pids().map(residentBytes));
      return { readings: [{ subject, metric: 'memory', value: median / 1e6 }] };
    },
  };
}
