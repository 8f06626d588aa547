/** Starts the processes of one round, and ends them all. */

import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { once, setMaxListeners } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import crossSpawn from 'cross-spawn';
import type { StopAsync } from '#base/scope.ts';
import type { OutputLog, OutputTail } from './output.ts';
import { expand, type RoundResources, variablesOf } from './placeholders.ts';
import { endProcessesOf, hasProcessGroups, startWatched } from './watchdog.ts';

/** The pipes of an ended process can still hold its last lines. */
const lastLinesMs = 200;

export interface ProcessRequest {
  /** A string is run in a shell. */
  readonly command: string | readonly string[];
  readonly instance: number;
  /** Replaces the connection string of the round. */
  readonly connect?: string | undefined;
  readonly prefix: string;
  readonly output: OutputTail;
  onLine?(line: string): void;
}

export interface StartedProcess {
  readonly child: ChildProcessWithoutNullStreams;
  /** Ends the process and its descendants. */
  readonly stop: StopAsync;
}

export class ProcessSet {
  readonly resources: RoundResources;
  readonly log: OutputLog | null;
  /** It is aborted at the end of the round, after which no process starts. */
  readonly signal: AbortSignal;
  readonly #controller = new AbortController();
  readonly #stops = new Set<StopAsync>();

  constructor(resources: RoundResources, log: OutputLog | null) {
    this.resources = resources;
    this.log = log;
    this.signal = this.#controller.signal;
    // Every instance can wait on the signal at the same time.
    setMaxListeners(0, this.signal);
  }

  start({ command, instance, connect, prefix, output, onLine }: ProcessRequest): StartedProcess {
    this.signal.throwIfAborted();
    const resources = { ...this.resources, connect: connect ?? this.resources.connect };
    const shell = typeof command === 'string';
    const [program = '', ...args] = [command].flat().map((word) => expand(word, resources, instance));
    // On Windows, cross-spawn can start a batch file, but would report a shell's exit code 1 as a missing program.
    const start = shell ? spawn : crossSpawn.spawn;
    const watched = startWatched(() =>
      start(program, args, {
        shell,
        detached: hasProcessGroups,
        // The input stays open, because some programs end with it.
        stdio: 'pipe',
        // Python would otherwise keep its last lines in a buffer.
        env: {
          PYTHONUNBUFFERED: '1',
          ...callerEnvironment(process.env),
          ...variablesOf(resources, instance),
        },
      }),
    );
    const { child } = watched;
    for (const stream of [child.stdout, child.stderr]) output.follow(stream, prefix, onLine);
    const closed = new Promise((resolve) => child.once('close', resolve));
    const stop = async () => {
      await watched.stop();
      await Promise.race([closed, sleep(lastLinesMs)]);
      this.#stops.delete(stop);
      // A descendant that has escaped would keep the pipes, and so Muster, open.
      for (const stream of [child.stdin, child.stdout, child.stderr]) stream.destroy();
    };
    this.#stops.add(stop);
    return { child, stop };
  }

  /** Returns the exit code or the name of the signal, or null if the process does not end in time. */
  async awaitExit({ child }: StartedProcess, timeoutMs: number, signal: AbortSignal): Promise<string | null> {
    const timer = new AbortController();
    return Promise.race([
      once(child, 'exit', { signal }).then(([code, name]) => String(code ?? name)),
      sleep(timeoutMs, null, { signal: timer.signal }),
    ]).finally(() => timer.abort());
  }

  /** Returns the names of the programs that had left their process group and their parent, as a daemon does. */
  async stop(): Promise<readonly string[]> {
    this.#controller.abort();
    await Promise.all([...this.#stops].map((stop) => stop()));
    return endProcessesOf(this.resources.folder);
  }
}

/** Electron removes these variables of Node, so the launcher of the installed app also passes them under other names. */
export function callerEnvironment(env: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  const saved = ['NODE_OPTIONS', 'NODE_EXTRA_CA_CERTS'].flatMap((name) => {
    const value = env[`MUSTER_CALLER_${name}`];
    return value ? [[name, value]] : [];
  });
  return { ...env, ...Object.fromEntries(saved) };
}
