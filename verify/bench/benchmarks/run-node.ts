/** Measures the duration, CPU time and peak memory of a Node program. */
import { spawnSync } from 'node:child_process';
import { reportUsage } from '../usage.ts';

export function runNode(args: readonly string[]) {
  const startedMs = performance.now();
  const { stdout, stderr, error } = spawnSync(process.execPath, ['--import', reportUsage, ...args], {
    // Node reads these certificates at every start, and most users have none.
    env: { ...process.env, NODE_EXTRA_CA_CERTS: '' },
    encoding: 'utf8',
    maxBuffer: 2 ** 28,
    timeout: 3_600_000,
  });
  const durationMs = performance.now() - startedMs;
  if (error !== undefined) throw error;
  const { maxRSS, userCPUTime, systemCPUTime }: NodeJS.ResourceUsage = JSON.parse(stderr);
  return {
    stdout,
    durationMs,
    cpuMs: (userCPUTime + systemCPUTime) / 1_000,
    peakMegabytes: (maxRSS * 1_024) / 1e6,
  };
}
