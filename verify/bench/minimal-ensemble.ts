/** Starts three minimal servers (`generators/minimal-server.ts`), each in its own process. */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Scope } from '#base/scope.ts';
import { childNodeOptions } from '#control/supervisor/child-process-spawn.ts';
import type { MinimalServerOptions, MinimalServerPorts } from './generators/minimal-server.ts';

const startTimeoutMs = 30_000;

/** The servers are reused across runs, so that they are warmed up like the other servers. */
const ensembles = new WeakMap<Scope, Promise<readonly number[]>>();

/** Returns the client ports, the leader's first. Closing `scope` stops the servers and removes their logs. */
export function minimalEnsemblePorts(scope: Scope): Promise<readonly number[]> {
  const ports = ensembles.get(scope) ?? startMinimalEnsemble(scope);
  ensembles.set(scope, ports);
  return ports;
}

async function startMinimalEnsemble(scope: Scope): Promise<readonly number[]> {
  const folder = mkdtempSync(join(tmpdir(), 'muster-bench-minimal-'));
  scope.add(() => rmSync(folder, { recursive: true, force: true }));
  const start = async (options: MinimalServerOptions): Promise<MinimalServerPorts> => {
    const child = fork(fileURLToPath(new URL('./bench-load.js', import.meta.url)), [], {
      execArgv: [...childNodeOptions],
    });
    scope.add(() => void child.kill());
    child.send({ kind: 'serve', ...options });
    const [ports] = await once(child, 'message', { signal: AbortSignal.timeout(startTimeoutMs) });
    return ports;
  };
  const leader = await start({ id: 0, folder, leaderPort: 0 });
  const followers = await Promise.all([1, 2].map((id) => start({ id, folder, leaderPort: leader.peerPort })));
  return [leader, ...followers].map(({ clientPort }) => clientPort);
}
