/** Starts and controls the load generator process. */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import type { LoadPlan, LoadResponse, LoadResult } from './load-plan.ts';
import { startNoopServer } from './noop-server.ts';

/** Long enough for any load on a slow machine. */
export const loadTimeoutMs = 300_000;
const calibrationRequests = 500_000;

export interface LoadGenerator {
  /** Fails when a session could not be opened or was lost. */
  run(plan: LoadPlan): Promise<LoadResult>;
  stop(): void;
}

export function startGenerator(module: string): LoadGenerator {
  const child = fork(module, [], { execArgv: [], stdio: ['ignore', 'inherit', 'inherit', 'ipc'] });
  const exited: Promise<[LoadResponse]> = once(child, 'exit').then(() => [
    { kind: 'failed', what: 'the generator exited' },
  ]);
  return {
    run: async (plan) => {
      const signal = AbortSignal.timeout(loadTimeoutMs);
      const reply = Promise.race([once(child, 'message', { signal }), exited]);
      child.send(plan);
      const [response]: LoadResponse[] = await reply;
      if (response?.kind === 'done') return response.result;
      throw new Error(`the ${plan.kind} load failed: ${response?.what ?? 'no response'}`);
    },
    stop: () => {
      child.kill();
    },
  };
}

/** Measures the generator's maximum responses per second against a no-op server, then stops the generator. */
export async function measureGeneratorLimit(generator: LoadGenerator): Promise<number> {
  const server = await startNoopServer();
  try {
    const { count, elapsedMs } = await generator.run({
      kind: 'requests',
      ports: [server.port],
      sessions: 12,
      inFlightPerSession: 32,
      valueBytes: 100,
      operation: 'get',
      requests: calibrationRequests,
      folder: '/load-0',
      keys: 1_000,
    });
    return (count / elapsedMs) * 1e3;
  } finally {
    server.stop();
    generator.stop();
  }
}
