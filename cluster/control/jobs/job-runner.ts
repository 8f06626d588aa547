/**
 * Runs each job in a child process so that it blocks neither the supervisor nor a member. Process IDs are
 * recorded on disk, so the next supervisor can kill orphans before it touches the same files.
 */

import { existsSync, readdirSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { ApiError } from '#api/errors.ts';
import type { RunningJobView } from '#api/jobs.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { deferred } from '#control/supervisor/deferred.ts';
import type { StartError } from '#control/supervisor/failures.ts';
import { makeFolder } from '#control/supervisor/make-folder.ts';
import {
  deleteProcessRecord,
  recordProcess,
  terminateAllOrphans,
} from '#control/supervisor/process-record.ts';
import type { SpawnedProcess, SpawnPort } from '#control/supervisor/spawn-port.ts';
import { errorText } from '#i18n/error.ts';
import type { DisplayText } from '#i18n/message.ts';
import { termText } from '#i18n/message.ts';
import { jobsErrors, jobsMessages } from '#i18n/messages/jobs.en.ts';
import { supervisorErrors } from '#i18n/messages/supervisor.en.ts';
import {
  type Job,
  type JobInput,
  type JobOutcome,
  type JobProgress,
  type JobReplies,
  parseJobMessage,
  replyName,
  stopRequest,
  validate,
} from './jobs.ts';

/** Concurrency limit: jobs read entire data directories and compete with the members for I/O. */
const jobsMax = 4;
/** Time between a stop request and SIGKILL. */
const stopGraceMs = 3_000;

interface RunningJob {
  readonly id: string;
  readonly kind: string;
  readonly mayEnd: boolean;
  readonly isPreview: boolean;
  readonly startedAtMs: number;
  progress: RunningJobView['progress'];
  /** Null while spawning. */
  process: SpawnedProcess | null;
  isCancelled: boolean;
}

export interface JobRunnerOptions {
  readonly spawn: SpawnPort;
  /** Path of the member script. The job script is in the same folder. */
  readonly memberModule: string;
  readonly dataFolder: string;
  /** Begins the names of its files, if the data folder has another runner. */
  readonly filePrefix?: string;
}

export interface JobOptions {
  /** The process is killed after this time. */
  readonly timeoutMs: number;
  readonly progress?: (progress: JobProgress) => void;
  /** Requests a graceful stop. The job reports a partial result if it can. */
  readonly signal?: AbortSignal | undefined;
  readonly replies?: JobReplies;
}

export class JobRunner {
  readonly #options: JobRunnerOptions;
  /** Keyed by slot number. */
  readonly #running = new Map<number, RunningJob>();
  #idle = deferred();
  #closed = false;

  constructor(options: JobRunnerOptions) {
    this.#options = options;
  }

  /** Running jobs, oldest first. */
  list(): RunningJobView[] {
    return [...this.#running.values()]
      .map(({ process: _process, isCancelled: _isCancelled, ...view }) => view)
      .sort((a, b) => a.startedAtMs - b.startedAtMs);
  }

  cancel(id: string): Result<null, ApiError> {
    const job = [...this.#running.values()].find((candidate) => candidate.id === id);
    if (job === undefined) return fail(jobsErrors.notRunning());
    if (!job.mayEnd) return fail(jobsErrors.notCancellable({ job: termText(job.kind) }, { job: job.kind }));
    job.isCancelled = true;
    job.process?.signal('SIGKILL');
    return ok(null);
  }

  /** Resolves after the job's process has exited. */
  async run<Definition extends Job>(
    definition: Definition,
    input: JobInput<Definition>,
    options: JobOptions,
  ): JobOutcome<Definition> {
    if (this.#closed) return fail(supervisorErrors.shuttingDown());
    const { name, isUninterruptible = false } = definition;
    const slots = Array.from({ length: jobsMax }, (_, index) => index + 1);
    const slot = slots.find((candidate) => !this.#running.has(candidate));
    if (slot === undefined) return fail(jobsErrors.tooMany({ limit: jobsMax }, { jobsMax }));
    const startedAtMs = Date.now();
    const id = `${startedAtMs.toString(36)}-${slot}`;
    const job: RunningJob = {
      id,
      kind: name,
      mayEnd: !isUninterruptible,
      isPreview: isPreview(input),
      startedAtMs,
      progress: null,
      process: null,
      isCancelled: false,
    };
    this.#running.set(slot, job);
    const reply = (value: unknown) => job.process?.send({ name: replyName, input: value });
    options.replies?.on(replyName, reply);
    try {
      const result = await this.#execute({ slot, job, input }, options);
      if (!result.ok) return result;
      const output = validate<Definition['output']>(definition.output, result.value);
      return output.ok ? output : fail(jobFailed(name, jobsMessages.invalidResult({ error: output.error })));
    } finally {
      options.replies?.off(replyName, reply);
      this.#running.delete(slot);
      if (this.#running.size === 0) this.#idle.resolve();
    }
  }

  /** Kills running jobs. Every job is crash-safe. */
  async close(): Promise<void> {
    this.#closed = true;
    for (const { process } of this.#running.values()) process?.signal('SIGKILL');
    if (this.#running.size > 0) await this.#idle.promise;
  }

  async #execute(
    { slot, job, input }: { readonly slot: number; readonly job: RunningJob; readonly input: unknown },
    { timeoutMs, progress, signal }: JobOptions,
  ): Promise<Result<unknown, ApiError>> {
    const { spawn, memberModule, dataFolder, filePrefix = '' } = this.#options;
    const name = job.kind;
    const folder = jobFolder(dataFolder);
    const recordFile = join(folder, `${filePrefix}${slot}.json`);
    const outputFile = join(folder, `${filePrefix}${slot}.log`);
    const exited = deferred();
    let result: Result<unknown, ApiError> | null = null;
    try {
      makeFolder(folder);
      rmSync(outputFile, { force: true });
      const spawned = await spawn.spawn(
        { modulePath: join(dirname(memberModule), 'offline.js'), args: [`--job=${name}`], outputFile },
        {
          message: (value) => {
            const message = parseJobMessage(value);
            if (!message.ok) result ??= fail(jobFailed(name, message.error));
            else if (message.value.kind === 'progress') {
              const { kind: _kind, ...update } = message.value;
              job.progress = { done: update.done, total: update.total };
              progress?.(update);
            } else
              result ??= message.value.kind === 'done' ? ok(message.value.output) : fail(message.value.error);
          },
          exited: () => exited.resolve(),
        },
      );
      if (!spawned.ok) return fail(jobFailed(name, spawned.error));
      const process = spawned.value;
      job.process = process;
      const timeout = setTimeout(() => {
        result ??= fail(
          jobsErrors.timeout(
            { job: termText(name), seconds: Math.round(timeoutMs / 1_000) },
            { job: name, timeoutMs },
          ),
        );
        process.signal('SIGKILL');
      }, timeoutMs);
      const stop = (): void => {
        process.send(stopRequest);
        setTimeout(() => process.signal('SIGKILL'), stopGraceMs).unref();
      };
      signal?.addEventListener('abort', stop);
      try {
        recordProcess(recordFile, process.pid);
        if (this.#closed || job.isCancelled) process.signal('SIGKILL');
        else process.send({ name, input });
        if (signal?.aborted === true) stop();
      } catch (failure) {
        // An unrecorded process could become an untraceable orphan, so it must not start work.
        result = fail(jobFailed(name, errorText(failure)));
        process.signal('SIGKILL');
      }
      await exited.promise;
      clearTimeout(timeout);
      signal?.removeEventListener('abort', stop);
      deleteProcessRecord(recordFile);
    } catch (failure) {
      return fail(jobFailed(name, errorText(failure)));
    }
    if (this.#closed) return fail(supervisorErrors.shuttingDown());
    if (signal?.aborted === true || job.isCancelled)
      result ??= fail(jobsErrors.cancelled({ job: termText(name) }, { job: name }));
    return result ?? fail(jobFailed(name, jobsMessages.exitedWithoutResult({ outputFile })));
  }
}

/** Kills jobs left by a previous supervisor. Fails if one may still be running. */
export async function killOrphanJobs(dataFolder: string): Promise<Result<null, StartError>> {
  const folder = jobFolder(dataFolder);
  if (!existsSync(folder)) return ok(null);
  const records = readdirSync(folder).filter((name) => name.endsWith('.json'));
  return terminateAllOrphans(records.map((name) => join(folder, name)));
}

/** Merges and rebuilds run the same job for the plan, without a target to write to or a confirmed plan. */
function isPreview(input: unknown): boolean {
  const { write, plan } = Object(input);
  return write === null || plan === null;
}

function jobFolder(dataFolder: string): string {
  return join(dataFolder, 'jobs');
}

function jobFailed(job: string, problem: DisplayText): ApiError {
  return jobsErrors.failed({ job: termText(job), problem }, { job });
}
