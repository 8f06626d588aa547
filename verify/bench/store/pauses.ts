/** Measures how long each turn blocks the event loop, and so how long a client would wait. */

import { setImmediate as nextTurn } from 'node:timers/promises';
import { runQueueMs } from '../benchmarks/pause-probe.ts';

export interface Pauses {
  readonly turns: number;
  readonly totalMs: number;
  readonly longestMs: number;
  /** The longest turn excluding time spent waiting for a CPU, where the OS reports that. */
  readonly longestNetMs: number;
  /** The 99th percentile, with the same exclusion. */
  readonly p99NetMs: number;
}

/** Calls `turn` until it returns false, yielding to the event loop between calls. */
export async function measurePauses(turn: (count: number) => boolean): Promise<Pauses> {
  const turnsMs: number[] = [];
  const netMs: number[] = [];
  await nextTurn();
  let last = timesMs();
  for (let hasMore = true; hasMore; ) {
    hasMore = turn(turnsMs.length);
    await nextTurn();
    const now = timesMs();
    const wallMs = now.wall - last.wall;
    turnsMs.push(wallMs);
    // Both are upper bounds: wall time minus run-queue time, and the CPU time of all threads.
    netMs.push(Math.min(wallMs - (now.runQueue - last.runQueue), now.cpu - last.cpu));
    last = now;
  }
  return {
    turns: turnsMs.length,
    totalMs: turnsMs.reduce((sum, ms) => sum + ms, 0),
    longestMs: percentile(turnsMs, 1),
    longestNetMs: percentile(netMs, 1),
    p99NetMs: percentile(netMs, 0.99),
  };
}

function percentile(values: readonly number[], fraction: number): number {
  return Float64Array.from(values).sort()[Math.ceil(values.length * fraction) - 1] ?? Number.NaN;
}

interface Times {
  readonly wall: number;
  /** Run-queue time of this thread, or 0 if unavailable. */
  readonly runQueue: number;
  /** CPU time of all threads in this process. */
  readonly cpu: number;
}

function timesMs(): Times {
  const { user, system } = process.cpuUsage();
  return { wall: performance.now(), runQueue: runQueueMs([process.pid]), cpu: (user + system) / 1e3 };
}
