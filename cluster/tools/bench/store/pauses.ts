/** Measures how long each turn blocks the event loop, and so how long a client would wait. */
import { waitedMs } from '../measures/pause-probe.ts';
import { setImmediate as nextTurn } from 'node:timers/promises';

export interface Pauses {
  readonly turns: number;
  readonly totalMs: number;
  readonly longestMs: number;
  /** The longest turn excluding time spent waiting for a CPU, where the OS reports that. */
  readonly longestOwnMs: number;
  /** The 99th percentile, with the same exclusion. */
  readonly p99OwnMs: number;
}

/** Calls `turn` until it returns false, yielding to the event loop between calls. */
export async function measurePauses(turn: (count: number) => boolean): Promise<Pauses> {
  const turnsMs: number[] = [];
  const ownMs: number[] = [];
  await nextTurn();
  let last = timesMs();
  for (let goesOn = true; goesOn; ) {
    goesOn = turn(turnsMs.length);
    await nextTurn();
    const now = timesMs();
    const wallMs = now.wall - last.wall;
    turnsMs.push(wallMs);
    // Both are upper bounds: wall time minus run-queue time, and the CPU time of all threads.
    ownMs.push(Math.min(wallMs - (now.waited - last.waited), now.worked - last.worked));
    last = now;
  }
  return {
    turns: turnsMs.length,
    totalMs: turnsMs.reduce((sum, ms) => sum + ms, 0),
    longestMs: percentile(turnsMs, 1),
    longestOwnMs: percentile(ownMs, 1),
    p99OwnMs: percentile(ownMs, 0.99),
  };
}

function percentile(values: readonly number[], share: number): number {
  return Float64Array.from(values).sort()[Math.ceil(values.length * share) - 1] ?? Number.NaN;
}

interface Times {
  readonly wall: number;
  /** Run-queue time of this thread, or 0 if unavailable. */
  readonly waited: number;
  /** CPU time of all threads in this process. */
  readonly worked: number;
}

function timesMs(): Times {
  const { user, system } = process.cpuUsage();
  return { wall: performance.now(), waited: waitedMs([process.pid]), worked: (user + system) / 1e3 };
}
