/** Measures how long background work delays a member's responses. */

import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { closeSession, encodeRequest, openSession } from '../generators/session-socket.ts';

const periodMs = 1;

/**
 * Returns the longest response time in milliseconds until `work` settles. Run-queue time of the member and
 * this process is subtracted to exclude other load on the machine.
 */
export async function longestPause(
  { port, pid }: { readonly port: number; readonly pid: number },
  work: Promise<unknown>,
): Promise<number> {
  let working = true;
  const finished = work.finally(() => {
    working = false;
  });
  const socket = await openSession(port, 0);
  const request = encodeRequest({ kind: 'exists', path: '/', watch: false });
  const pids = [pid, process.pid];
  let longestMs = 0;
  while (working) {
    const before = { atMs: performance.now(), waitedMs: runQueueMs(pids) };
    socket.write(request);
    await once(socket, 'data');
    const netMs = performance.now() - before.atMs - (runQueueMs(pids) - before.waitedMs);
    longestMs = Math.max(longestMs, netMs);
    await sleep(periodMs);
  }
  await closeSession(socket);
  await finished;
  return longestMs;
}

/** The second field of Linux's `schedstat` is the thread's run-queue time in nanoseconds. */
export function runQueueMs(pids: readonly number[]): number {
  if (process.platform !== 'linux') return 0;
  return pids.reduce(
    (sum, pid) =>
      sum + Number(readFileSync(`/proc/${pid}/task/${pid}/schedstat`, 'latin1').split(' ')[1]) / 1e6,
    0,
  );
}
