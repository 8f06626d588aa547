/** CPU use of an ensemble without clients. For Muster it is a real `muster up`: supervisor, recorders and members. */
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { MusterHome } from '../../e2e/testing/muster-process.ts';
import type { Benchmark } from '../benchmark.ts';
import { subjects } from '../metrics.ts';
import { cpuSeconds } from '../usage.ts';

/** The sample still includes some JIT compilation, which continues for minutes. */
const settleMs = 60_000;
const sampleMs = 30_000;

export const idleCpuBenchmark: Benchmark = {
  name: 'idle-cpu',
  text: subjects.idleCpu,
  warmUp: false,
  runsMax: () => (process.platform === 'linux' ? 1 : 0),
  run: async ({ engine, getEnsemble, scale }) => {
    const value =
      engine.name === 'muster'
        ? await musterPercent(scale)
        : await cpuPercent((await getEnsemble()).pids(), scale);
    // The budget applies after the first minute, which a shortened run does not reach.
    const subject = scale < 1 ? `${subjects.idleCpu}, just started` : subjects.idleCpu;
    return { readings: [{ subject, metric: 'core', value }] };
  },
};

async function musterPercent(scale: number): Promise<number> {
  const home = new MusterHome({ program: fileURLToPath(new URL('./muster.js', import.meta.url)) });
  try {
    const { child, ready } = await home.up();
    return await cpuPercent(
      [child, ...ready.members].flatMap(({ pid }) => pid ?? []),
      scale,
    );
  } finally {
    await home.cleanUp();
  }
}

async function cpuPercent(pids: readonly number[], scale: number): Promise<number> {
  await sleep(settleMs * scale);
  const beforeSeconds = cpuSeconds(pids);
  const startedMs = performance.now();
  await sleep(sampleMs * scale);
  return (100 * (cpuSeconds(pids) - beforeSeconds)) / ((performance.now() - startedMs) / 1_000);
}
