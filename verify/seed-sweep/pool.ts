/** Distributes simulator runs over worker threads one seed at a time, so that a slow seed delays no others. */
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { noFaults } from '#verify/simulator/fault-kinds.ts';
import type { RunFailure, RunOutcome } from '#verify/simulator/outcome.ts';
import type { RunRequest } from '#verify/simulator/request.ts';

/** The invariant name reported for a run that hangs. Such a run is not repeated for shrinking. */
export const terminationInvariant = 'ends';

/** A run of 20,000 ticks takes about a second, so only a hang reaches this timeout. */
const runTimeoutMs = 600_000;

export type WorkerTask = { readonly kind: 'run'; readonly request: RunRequest } | { readonly kind: 'end' };

/** `program` is the worker script. It must reply to each 'run' task with a `RunOutcome`. */
export async function runAll(
  requests: readonly RunRequest[],
  options: {
    readonly program: URL;
    readonly jobs: number;
    readonly finished: (outcome: RunOutcome) => Promise<void>;
  },
): Promise<void> {
  const waiting = requests.values();
  const workerCount = Math.min(options.jobs, requests.length);
  await Promise.all(Array.from({ length: workerCount }, () => drain(waiting, options)));
}

async function drain(
  waiting: Iterator<RunRequest>,
  options: { readonly program: URL; readonly finished: (outcome: RunOutcome) => Promise<void> },
): Promise<void> {
  let worker = new Worker(options.program);
  try {
    for (let next = waiting.next(); !next.done; next = waiting.next()) {
      const outcome = await runOn(worker, next.value);
      if (outcome === null) {
        await worker.terminate();
        worker = new Worker(options.program);
      }
      await options.finished(outcome ?? { kind: 'failed', failure: timeoutFailure(next.value) });
    }
    worker.postMessage({ kind: 'end' } satisfies WorkerTask);
  } finally {
    await worker.terminate();
  }
}

/** Returns null on timeout. */
async function runOn(worker: Worker, request: RunRequest): Promise<RunOutcome | null> {
  const deadline = AbortSignal.timeout(runTimeoutMs);
  worker.postMessage({ kind: 'run', request } satisfies WorkerTask);
  try {
    const [outcome] = (await once(worker, 'message', { signal: deadline })) as [RunOutcome];
    return outcome;
  } catch (error) {
    if (deadline.aborted) return null;
    throw error;
  }
}

function timeoutFailure(request: RunRequest): RunFailure {
  const message = `timed out after ${runTimeoutMs / 1_000} s`;
  return {
    request,
    checker: terminationInvariant,
    message,
    stack: message,
    virtualMs: 0,
    faults: noFaults(),
  };
}
