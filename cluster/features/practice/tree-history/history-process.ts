/** The job process that has one history in memory. It starts with the first question, and ends when it is unused. */
import { EventEmitter } from 'node:events';
import type { CommandInput, CommandName, CommandOutput } from '#api/commands.ts';
import type { ApiError, Outcome } from '#api/errors.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { JobRunner, type JobRunnerOptions } from '#control/jobs/job-runner.ts';
import { type JobReplies, replyName } from '#control/jobs/jobs.ts';
import { deferred } from '#control/supervisor/deferred.ts';
import type { HistorySource } from '#features/shared/tree-files/source.ts';
import { supervisorErrors } from '#i18n/messages/supervisor.en.ts';
import { historyAnswer, historyJobs } from './jobs.ts';

const unusedMsMax = 5 * 60_000;
const longestTimerMs = 2 ** 31 - 1;

export class HistoryProcess {
  readonly #runner: JobRunner;
  readonly #replies: JobReplies = new EventEmitter();
  readonly #waiting = new Map<number, (answer: Result<unknown, ApiError>) => void>();
  readonly #ready = deferred();
  readonly #unused = setTimeout(() => void this.close(), unusedMsMax).unref();
  #lastId = 0;
  /** Why the process has ended. */
  failure: ApiError | null = null;

  constructor(options: JobRunnerOptions, { isLive }: { readonly isLive: boolean }) {
    this.#runner = new JobRunner(options);
    const control = { timeoutMs: longestTimerMs, replies: this.#replies, progress: this.#receive };
    void this.#runner.run(historyJobs.serveHistory, { isLive }, control).then((ended) => {
      const failure = ended.ok ? supervisorErrors.shuttingDown() : ended.error;
      this.failure = failure;
      for (const answer of this.#waiting.values()) answer(fail(failure));
      this.#ready.resolve();
    });
  }

  async ask<Name extends CommandName>(
    source: HistorySource,
    name: Name,
    input: CommandInput<Name>,
  ): Outcome<CommandOutput<Name>> {
    this.#unused.refresh();
    await this.#ready.promise;
    if (this.failure !== null) return fail(this.failure);
    const id = ++this.#lastId;
    const answer = await new Promise<Result<unknown, ApiError>>((resolve) => {
      this.#waiting.set(id, resolve);
      this.#replies.emit(replyName, { id, source, name, input });
    });
    this.#waiting.delete(id);
    // The job runs the handler of the same command.
    return answer as Result<CommandOutput<Name>, ApiError>;
  }

  close(): Promise<void> {
    clearTimeout(this.#unused);
    this.failure ??= supervisorErrors.shuttingDown();
    return this.#runner.close();
  }

  readonly #receive = ({ part }: { readonly part?: unknown }): void => {
    const answer = historyAnswer.parse(part);
    if (answer === null) this.#ready.resolve();
    else this.#waiting.get(answer.id)?.('error' in answer ? fail(answer.error) : ok(answer.value));
  };
}
