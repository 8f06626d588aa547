/** The instances of the application in one round: their starts, their signals of readiness and their restarts. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { ApiError } from '#api/errors.ts';
import { errorText } from '#i18n/error.ts';
import { applicationTestErrors } from '#i18n/messages/application-test.en.ts';
import type { ProcessEnd, RunRecord } from '../rules/run-record.ts';
import { OutputTail } from './output.ts';
import type { ProcessSet, StartedProcess } from './process-set.ts';
import { runCommand } from './shell-commands.ts';

const restartPauseMs = 1_000;
const readyPauseMs = 300;
const readyRunTimeoutMs = 30_000;
const spawnProblems: Readonly<Record<string, string>> = {
  ENOENT: 'no such program',
  EACCES: 'permission denied',
};

export interface ApplicationOptions {
  /** A string is run in a shell. */
  readonly command: string | readonly string[];
  /** An instance has started once it has printed this text, and this command has then succeeded. */
  readonly readyLine: string | null;
  readonly readyCommand: { readonly command: string; readonly connect: string } | null;
  readonly record: RunRecord;
  /** Whether and why a process that has ended is started again. `isReady` is false without a signal. */
  restartOf(
    end: Pick<ProcessEnd, 'instance' | 'code'> & { readonly isReady: boolean },
  ): ProcessEnd['restart'];
}

interface Instance {
  readonly number: number;
  phase: 'new' | 'running' | 'restarting' | 'ended';
  /** Its latest process has given the signal. */
  isReady: boolean;
}

export class Application {
  readonly output: OutputTail;
  /** Only the latest run of that command is kept, so that its repetitions do not displace the application's lines. */
  readyOutput: readonly string[] = [];
  /** Why a process could not be started. */
  error: ApiError | null = null;
  readonly #processes: ProcessSet;
  readonly #options: ApplicationOptions;
  readonly #instances: readonly Instance[];

  constructor(processes: ProcessSet, options: ApplicationOptions) {
    this.#processes = processes;
    this.#options = options;
    this.output = new OutputTail(processes.log);
    this.#instances = processes.resources.ports.map((_, index) => ({
      number: index + 1,
      phase: 'new',
      isReady: false,
    }));
  }

  get hasEnded(): boolean {
    return this.#instances.every(({ phase }) => phase === 'ended');
  }

  /** A launcher can end before its daemon is ready, so an instance that has ended can still be starting. */
  get starting(): readonly number[] {
    const hasSignal = this.#options.readyLine !== null || this.#options.readyCommand !== null;
    return this.#instances
      .filter(({ phase, isReady }) => phase === 'restarting' || (hasSignal && !isReady))
      .map(({ number }) => number);
  }

  start(number: number): void {
    const instance = this.#instances[number - 1];
    if (instance === undefined) return;
    const failed = (failure: unknown) => {
      const problem = spawnProblems[(failure as NodeJS.ErrnoException).code ?? ''] ?? errorText(failure);
      this.error = applicationTestErrors.cannotStart({
        program: [this.#options.command].flat()[0] ?? '',
        problem,
      });
      instance.phase = 'ended';
    };
    // Node throws some errors of the system call, and emits the others.
    try {
      this.#launch(instance).child.once('error', failed);
    } catch (failure) {
      failed(failure);
    }
  }

  #launch(instance: Instance): StartedProcess {
    const { command, record, readyLine, readyCommand, restartOf } = this.#options;
    const { number } = instance;
    // The signal of a process that has been replaced must not count for its successor.
    let isCurrent = true;
    let hasLine = false;
    const onLine = (line: string) => {
      if (hasLine || !line.includes(readyLine ?? '')) return;
      hasLine = true;
      this.#inBackground(this.#awaitReadiness(instance, () => isCurrent));
    };
    const prefix = this.#instances.length === 1 ? '' : `[${number}] `;
    const request = { command, instance: number, prefix, output: this.output };
    const started = this.#processes.start(readyLine === null ? request : { ...request, onLine });
    instance.phase = 'running';
    record.markDisturbed(Date.now());
    if (readyLine === null && readyCommand !== null) onLine('');
    started.child.once('exit', (code, signal) => {
      if (this.#processes.signal.aborted) return;
      const restart = restartOf({ instance: number, code, isReady: instance.isReady });
      record.addEnd({ instance: number, atMs: Date.now(), code, signal, restart });
      instance.phase = restart === null ? 'ended' : 'restarting';
      if (restart === null) return;
      isCurrent = false;
      instance.isReady = false;
      this.#inBackground(this.#restart(number, started, restart));
    });
    return started;
  }

  async #awaitReadiness(instance: Instance, isCurrent: () => boolean): Promise<void> {
    const { readyCommand, record } = this.#options;
    const { signal } = this.#processes;
    while (readyCommand !== null && isCurrent()) {
      const run = {
        ...readyCommand,
        name: 'ready',
        instance: instance.number,
        timeoutMs: readyRunTimeoutMs,
        signal,
      } as const;
      const { problem, lines } = await runCommand(this.#processes, run);
      this.readyOutput = problem === null ? [] : lines;
      if (problem === null) break;
      await sleep(readyPauseMs, null, { signal });
    }
    if (!isCurrent()) return;
    instance.isReady = true;
    if (this.starting.length === 0) record.markReady(Date.now());
  }

  async #restart(number: number, { stop }: StartedProcess, reason: ProcessEnd['restart']): Promise<void> {
    const { signal } = this.#processes;
    const { samples } = this.#options.record;
    // The only further start must not fail because the previous session still owns a znode.
    do await sleep(restartPauseMs, null, { signal });
    while (reason === 'refusedStart' && samples.at(-1)?.hasAbandonedZnodes);
    // A service manager also ends what the process has left running.
    await stop();
    signal.throwIfAborted();
    this.#processes.log?.write([`[muster] Instance ${number} is started again.`]);
    this.start(number);
  }

  /** The end of the round interrupts a task. Any other failure ends the test. */
  #inBackground(task: Promise<void>): void {
    task.catch((failure) => {
      if (this.#processes.signal.aborted) return;
      this.error = applicationTestErrors.cannotStart({
        program: [this.#options.command].flat()[0] ?? '',
        problem: errorText(failure),
      });
    });
  }
}
