/** The processes of the application in one round, and its probe. */

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ApiError } from '../../../../api/errors.ts';
import { connectPlaceholder, type TestFinding } from '../../../../api/faults/application-tests.ts';
import { durationText } from '../../../../base/duration-text.ts';
import type { StopAsync } from '../../../../base/scope.ts';
import { errorText } from '../../../../i18n/error.ts';
import {
  applicationTestErrors,
  applicationTestMessages as messages,
} from '../../../../i18n/messages/application-test.en.ts';
import type { RunRecord } from '../rules/run-record.ts';
import { OutputTail } from './output-tail.ts';
import { hasProcessGroups, startWatched } from './watchdog.ts';

const restartPauseMs = 1_000;
const probePauseMs = 500;
const probeRunMinMs = 10_000;
const spawnProblems: Readonly<Record<string, string>> = {
  ENOENT: 'no such program',
  EACCES: 'permission denied',
};

export interface ApplicationOptions {
  readonly command: readonly string[];
  readonly connect: string;
  readonly record: RunRecord;
  /** Whether a process that has ended with this code is started again. */
  restarts(code: number | null): boolean;
}

export class Application {
  readonly output = new OutputTail();
  /** Only the latest run of the probe is kept, so that its repetitions do not displace the application's lines. */
  probeOutput = new OutputTail();
  /** Why a process could not be started. */
  error: ApiError | null = null;
  readonly #options: ApplicationOptions;
  /** The instances that have not been started yet, are running, or wait for their restart. */
  readonly #unfinished: Set<number>;
  readonly #isSingle: boolean;
  readonly #stops = new Set<StopAsync>();
  readonly #timers = new Set<NodeJS.Timeout>();
  #isStopped = false;

  constructor(instances: number, options: ApplicationOptions) {
    this.#options = options;
    this.#isSingle = instances === 1;
    this.#unfinished = new Set(Array.from({ length: instances }, (_, index) => index + 1));
  }

  get hasEnded(): boolean {
    return this.#unfinished.size === 0;
  }

  start(instance: number): void {
    if (this.#isStopped) return;
    const [program = '', ...args] = this.#options.command.map((word) => this.#withConnect(word));
    const failed = (failure: unknown) => {
      const problem = spawnProblems[(failure as NodeJS.ErrnoException).code ?? ''] ?? errorText(failure);
      this.error = applicationTestErrors.cannotStart({ program, problem });
      this.#unfinished.delete(instance);
    };
    // Node throws some errors of the system call, and emits the others.
    try {
      this.#launch(instance, program, args).once('error', failed);
    } catch (failure) {
      failed(failure);
    }
  }

  #launch(instance: number, program: string, args: readonly string[]): ChildProcess {
    const { record } = this.#options;
    const prefix = this.#isSingle ? '' : `[${instance}] `;
    const { child, stop } = this.#spawn(program, args, {
      prefix,
      env: { MUSTER_INSTANCE: String(instance) },
    });
    record.disturbedAtMs = Date.now();
    return child.once('exit', (code, signal) => {
      if (this.#isStopped) return;
      const isRestarted = this.#options.restarts(code);
      record.ends.push({ instance, atMs: Date.now(), code, signal, isRestarted });
      if (!isRestarted) return void this.#unfinished.delete(instance);
      record.disturbedAtMs = Date.now();
      // A service manager also ends what the process has left running.
      this.#timers.add(setTimeout(() => void stop().then(() => this.start(instance)), restartPauseMs));
    });
  }

  /** Runs the probe in a shell until it succeeds. Returns its last failure if it does not within the time. */
  async probe(command: string, { timeoutMs, signal }: ProbeOptions): Promise<readonly TestFinding[]> {
    for (const untilMs = performance.now() + timeoutMs; ; await sleep(probePauseMs, null, { signal })) {
      this.probeOutput = new OutputTail();
      const { child, stop } = this.#spawn(this.#withConnect(command), [], {
        prefix: '[probe] ',
        output: this.probeOutput,
        env: {},
        shell: true,
      });
      const timer = new AbortController();
      const code = await Promise.race([
        once(child, 'exit', { signal }).then(([exitCode, name]) => String(exitCode ?? name)),
        sleep(Math.max(timeoutMs, probeRunMinMs), null, { signal: timer.signal }),
      ]).finally(() => timer.abort());
      await stop();
      if (code === '0') return [];
      const duration = durationText(Math.max(timeoutMs, probeRunMinMs));
      const text = code === null ? messages.probeTimedOut({ duration }) : messages.probeFailed({ code });
      if (performance.now() >= untilMs) return [{ kind: 'probe', text, advice: null }];
    }
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    for (const timer of this.#timers) clearTimeout(timer);
    await Promise.all([...this.#stops].map((stop) => stop()));
  }

  #withConnect(text: string): string {
    return text.replaceAll(connectPlaceholder, this.#options.connect);
  }

  #spawn(
    program: string,
    args: readonly string[],
    { prefix, env, output = this.output, shell = false }: SpawnOptions,
  ) {
    const watched = startWatched(() =>
      spawn(program, args, {
        shell,
        detached: hasProcessGroups,
        // The input stays open, because some programs end with it.
        stdio: 'pipe',
        // Python would otherwise keep its last lines in a buffer.
        env: { PYTHONUNBUFFERED: '1', ...process.env, ...env, MUSTER_CONNECT: this.#options.connect },
      }),
    );
    const { child } = watched;
    for (const stream of [child.stdout, child.stderr]) output.follow(stream, prefix);
    const stop = async () => {
      await watched.stop();
      this.#stops.delete(stop);
      // A descendant that has escaped would keep the pipes, and so Muster, open.
      for (const stream of [child.stdin, child.stdout, child.stderr]) stream.destroy();
    };
    this.#stops.add(stop);
    return { child, stop };
  }
}

interface ProbeOptions {
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
}

interface SpawnOptions {
  readonly prefix: string;
  readonly env: Readonly<Record<string, string>>;
  readonly output?: OutputTail;
  readonly shell?: boolean;
}
