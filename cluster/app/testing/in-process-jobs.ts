/** Runs a supervisor's file jobs in the test's own process, which saves the start of Node. A job cannot be cancelled. */

import { executeJob } from '#app/worker/jobs.ts';
import { ok } from '#base/result.ts';
import type { JobRequest } from '#control/jobs/jobs.ts';
import { childProcessSpawn } from '#control/supervisor/child-process-spawn.ts';
import type { SpawnPort } from '#control/supervisor/spawn-port.ts';

export const inProcessJobs: SpawnPort = {
  async spawn(request, listener) {
    // The job of the history runs until its process is killed.
    if (!request.modulePath.endsWith('offline.js') || request.args.includes('--job=serveHistory'))
      return childProcessSpawn.spawn(request, listener);
    const send = async (job: object) => {
      const result = await executeJob(job as JobRequest, async (progress) => {
        listener.message({ kind: 'progress', ...progress });
        return true;
      });
      listener.message(
        result.ok ? { kind: 'done', output: result.value } : { kind: 'failed', error: result.error },
      );
      listener.exited({ code: 0, signal: null });
    };
    return ok({ pid: process.pid, send: (job) => void send(job), signal: () => false });
  },
};
