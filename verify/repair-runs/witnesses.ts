/** Runs kazoo clients that keep their own record, which does not depend on anything that Muster observes. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import type { TimeRange } from '#api/history/timeline.ts';
import script from './witnesses.py?raw';

export interface WitnessEvent {
  readonly name: string;
  readonly session: string;
  readonly kind:
    | 'connected'
    | 'disconnected'
    | 'expired'
    | 'answered'
    | 'failed'
    | 'created'
    | 'ephemeral'
    | 'deleted'
    | 'watch'
    | 'locked'
    | 'booked'
    | 'unanswered'
    | 'ready'
    | 'error';
  readonly atMs: number;
  /** When the request was made. */
  readonly fromMs?: number;
  readonly path?: string;
  readonly port?: number;
  /** Of a write under `/books`, which is `booked` if it was acknowledged. */
  readonly operation?: 'create' | 'setData' | 'delete';
  readonly value?: string | null;
}

export interface Witnesses {
  /** The record so far. */
  readonly events: readonly WitnessEvent[];
  /** The times in which their process was suspended. */
  readonly freezes: readonly TimeRange[];
  /** Suspends their process, as a long pause for garbage collection would. */
  freeze(durationMs: number): Promise<void>;
  /** Runs `task` while nothing is written under `/books`. */
  withoutBooking<Value>(task: () => Promise<Value>): Promise<Value>;
  /** Stops the clients once all are connected, and returns the record. */
  stop(): Promise<readonly WitnessEvent[]>;
}

/** Resolves when a client holds the lock, or when a `crowd` of idle clients is connected instead. */
export async function startWitnesses(servers: string, { crowd = 0 } = {}): Promise<Witnesses> {
  const child = spawn('/usr/bin/python3', ['-c', script, servers, `${crowd}`], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const closed = once(child, 'close');
  const events: WitnessEvent[] = [];
  const lines = createInterface(child.stdout).on('line', (line) => events.push(JSON.parse(line)));
  const signal = AbortSignal.timeout(60_000);
  while (!events.some(({ kind }) => kind === 'locked' || kind === 'ready')) {
    await Promise.race([once(lines, 'line', { signal }), closed]);
    if (child.exitCode !== null) throw new Error('the kazoo clients did not start; install python3-kazoo');
  }
  const freezes: TimeRange[] = [];
  return {
    events,
    freezes,
    async freeze(durationMs) {
      const fromMs = Date.now();
      child.kill('SIGSTOP');
      await sleep(durationMs);
      child.kill('SIGCONT');
      freezes.push({ fromMs, toMs: Date.now() });
    },
    async withoutBooking(task) {
      child.stdin.write('pause\n');
      await sleep(1_000);
      return task().finally(() => child.stdin.write('resume\n'));
    },
    async stop() {
      child.stdin.end();
      const [code] = await closed;
      if (code !== 0) throw new Error('a kazoo client could not connect to the repaired ensemble');
      return events;
    },
  };
}
