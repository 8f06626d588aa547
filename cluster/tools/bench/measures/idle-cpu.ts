/** CPU use of an ensemble without clients. For Muster it is a real `muster up`: supervisor, recorders and members. */
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { MusterHome } from '../../../e2e/testing/muster-process.ts';
import type { Measure } from '../measure.ts';
import { subjects } from '../rows.ts';
import { processorSeconds } from '../usage.ts';

/** Until then, JIT compilation is a large part of the CPU time. */
const settleMs = 150_000;
const sampleMs = 30_000;

export const idleCpuMeasure: Measure = {
  name: 'idle-cpu',
  text: subjects.idleCpu,
  warmUp: false,
  runsMax: () => (process.platform === 'linux' ? 1 : 0),
  once: async ({ engine, running, share }) => {
    const value =
      engine.name === 'muster'
        ? await musterPercent(share)
        : await percentOf((await running()).pids(), share);
    // The budget applies to the steady state, which a shortened run does not reach.
    const subject = share < 1 ? `${subjects.idleCpu}, just started` : subjects.idleCpu;
    return { readings: [{ subject, metric: 'core', value }] };
  },
};

async function musterPercent(share: number): Promise<number> {
  const home = new MusterHome({ program: fileURLToPath(new URL('./muster.js', import.meta.url)) });
  try {
    const { child, ready } = await home.up();
    return await percentOf(
      [child, ...ready.members].flatMap(({ pid }) => pid ?? []),
      share,
    );
  } finally {
    await home.cleanUp();
  }
}

async function percentOf(pids: readonly number[], share: number): Promise<number> {
  await sleep(settleMs * share);
  const [beforeSeconds, startedMs] = [processorSeconds(pids), performance.now()];
  await sleep(sampleMs * share);
  return (100 * (processorSeconds(pids) - beforeSeconds)) / ((performance.now() - startedMs) / 1_000);
}
