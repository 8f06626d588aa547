/** Starts and controls the load generator process. */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { startInstantServer } from './instant-server.ts';
import type { LoadAnswer, LoadPlan, LoadResult } from './load-plan.ts';

/** Long enough for any load on a slow machine. */
export const loadTimeoutMs = 300_000;
const instantRequests = 500_000;

export interface LoadGenerator {
  /** Fails when a session could not be opened or was lost. */
  run(plan: LoadPlan): Promise<LoadResult>;
  stop(): void;
}

export function startGenerator(module: string): LoadGenerator {
  const child = fork(module, [], { execArgv: [], stdio: ['ignore', 'inherit', 'inherit', 'ipc'] });
  const gone: Promise<[LoadAnswer]> = once(child, 'exit').then(() => [
    { kind: 'failed', what: 'the generator exited' },
  ]);
  return {
    run: async (plan) => {
      const signal = AbortSignal.timeout(loadTimeoutMs);
      const answered = Promise.race([once(child, 'message', { signal }), gone]);
      child.send(plan);
      const [answer]: LoadAnswer[] = await answered;
      if (answer?.kind === 'done') return answer.result;
      throw new Error(`the ${plan.kind} load failed: ${answer?.what ?? 'no response'}`);
    },
    stop: () => {
      child.kill();
    },
  };
}

/** Measures the generator's maximum responses per second against a no-op server, then stops the generator. */
export async function instantRate(generator: LoadGenerator): Promise<number> {
  const server = await startInstantServer();
  try {
    const { count, elapsedMs } = await generator.run({
      kind: 'requests',
      ports: [server.port],
      sessions: 12,
      inFlightPerSession: 32,
      valueBytes: 100,
      operation: 'get',
      requests: instantRequests,
      folder: '/load-0',
      keys: 1_000,
    });
    return (count / elapsedMs) * 1e3;
  } finally {
    server.stop();
    generator.stop();
  }
}
