/** Runs kazoo clients that keep their own record, which does not depend on anything that Muster observes. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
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
    | 'error';
  readonly atMs: number;
  /** When the request was made. */
  readonly fromMs?: number;
  readonly path?: string;
  readonly port?: number;
}

/** Resolves when a client holds the lock. The result stops the clients once all are connected, and returns the record. */
export async function startWitnesses(servers: string): Promise<() => Promise<readonly WitnessEvent[]>> {
  const child = spawn('/usr/bin/python3', ['-c', script, servers], { stdio: ['pipe', 'pipe', 'inherit'] });
  const closed = once(child, 'close');
  const events: WitnessEvent[] = [];
  const lines = createInterface(child.stdout).on('line', (line) => events.push(JSON.parse(line)));
  const signal = AbortSignal.timeout(60_000);
  while (!events.some(({ kind }) => kind === 'locked')) {
    await Promise.race([once(lines, 'line', { signal }), closed]);
    if (child.exitCode !== null) throw new Error('the kazoo clients did not start; install python3-kazoo');
  }
  return async () => {
    child.stdin.end();
    const [code] = await closed;
    if (code !== 0) throw new Error('a kazoo client could not connect to the repaired ensemble');
    return events;
  };
}
