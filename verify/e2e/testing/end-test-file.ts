/** A worker runs many files of slow tests, so each file must leave no process and no changed variable to the next. */
import { afterAll, vi } from 'vitest';
import { descendantsOf } from '#control/supervisor/testing/process-tree.ts';
import { isAlive } from './muster-process.ts';

const exitTimeoutMs = 30_000;

afterAll(async () => {
  vi.unstubAllEnvs();
  const pids = descendantsOf(process.pid);
  try {
    await vi.waitUntil(() => !pids.some(isAlive), { timeout: exitTimeoutMs });
  } catch (cause) {
    const running = pids.filter(isAlive);
    for (const pid of running) process.kill(pid, 'SIGKILL');
    throw new Error(`This file left the processes ${running.join(', ')} running.`, { cause });
  }
});
