/** The duration of `muster status` on a running ensemble, relative to starting Node without a program. */
import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { MusterHome } from '../../e2e/testing/muster-process.ts';
import type { Benchmark } from '../benchmark.ts';
import { subjects } from '../metrics.ts';
import { median } from '../samples.ts';

const pairs = 20;
const commandTimeoutMs = 60_000;

export const cliStartBenchmark: Benchmark = {
  name: 'cli-start',
  text: subjects.cliStart,
  warmUp: false,
  runsMax: (engine) => (engine === 'muster' ? Number.POSITIVE_INFINITY : 0),
  run: async ({ scope, scale }) => {
    const program = fileURLToPath(new URL('./muster.js', import.meta.url));
    const home = new MusterHome({ program });
    scope.add(() => home.cleanUp());
    await home.up();
    const samples = Array.from({ length: Math.ceil(pairs * scale) }, () => ({
      nodeMs: durationMs(['-e', '0'], home.folder),
      statusMs: durationMs([program, 'status'], home.folder),
    }));
    const nodeMs = median(samples.map((sample) => sample.nodeMs));
    const statusMs = median(samples.map((sample) => sample.statusMs));
    return {
      readings: [
        { subject: subjects.cliStart, metric: 'duration', value: statusMs },
        { subject: subjects.cliStart, metric: 'slowdown', value: statusMs / nodeMs },
      ],
    };
  },
};

/** Throws if the program fails. */
function durationMs(args: readonly string[], home: string): number {
  const env = { ...process.env, MUSTER_HOME: home };
  const startedMs = performance.now();
  execFileSync(process.execPath, args, { env, timeout: commandTimeoutMs });
  return performance.now() - startedMs;
}
