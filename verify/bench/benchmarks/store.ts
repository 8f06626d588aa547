/** Benchmarks the in-memory store with a large tree, without member processes or disk I/O. */
import type { Benchmark } from '../benchmark.ts';
import { subjects } from '../metrics.ts';
import { benchStore } from '../store/store-bench.ts';

const znodes = 1_000_000;

export const storeBenchmark: Benchmark = {
  name: 'store',
  text: 'in-memory store',
  warmUp: false,
  runsMax: (engine) => (engine === 'muster' ? 1 : 0),
  run: async ({ scale }) => {
    const count = Math.ceil(znodes * scale);
    const result = await benchStore({ znodes: count, dataBytes: 100, childrenPerParent: 1_000 });
    const { image, load, bytesPerZnode, createsPerSecond, setsPerSecond } = result;
    if (!load.digestMatches) throw new Error('digest mismatch after loading the snapshot');
    const tree = `store of ${count.toLocaleString('en')} znodes`;
    return {
      readings: [
        { subject: tree, metric: 'bytesEach', value: bytesPerZnode },
        { subject: `${tree}, creates applied`, metric: 'throughput', value: createsPerSecond },
        { subject: `${tree}, sets applied`, metric: 'throughput', value: setsPerSecond },
        { subject: subjects.image, metric: 'duration', value: image.totalMs },
        { subject: subjects.image, metric: 'pause', value: image.longestNetMs },
        { subject: subjects.load, metric: 'duration', value: load.totalMs },
        { subject: subjects.load, metric: 'pause', value: load.longestNetMs },
      ],
    };
  },
};
