/** Starts, finds and ends the processes of a real server, which is either a child process or left behind by a script. */
import { type ChildProcess, spawnSync } from 'node:child_process';
import { until } from './until.ts';

export interface Launcher {
  /** Returns or resolves when the process has started, and may still fail. */
  launch(): unknown;
  pids(): readonly number[];
}

export class ChildLauncher implements Launcher {
  /** The process of the latest launch. */
  child: ChildProcess | null = null;
  readonly #spawn: () => ChildProcess;

  constructor(spawn: () => ChildProcess) {
    this.#spawn = spawn;
  }

  launch(): ChildProcess {
    const child = this.#spawn();
    const kill = () => child.kill('SIGKILL');
    process.once('exit', kill);
    child.once('exit', () => process.off('exit', kill));
    this.child = child;
    return child;
  }

  /** The exit code or the signal, or null unless the process has ended. */
  get ending(): number | string | null {
    return this.child?.exitCode ?? this.child?.signalCode ?? null;
  }

  pids(): readonly number[] {
    return this.child?.pid === undefined || this.ending !== null ? [] : [this.child.pid];
  }
}

/** `criteria` are the arguments of `pgrep`, which exits with 1 if nothing matches. */
export function findPids(...criteria: readonly string[]): number[] {
  const { status, stdout, stderr, error } = spawnSync('pgrep', criteria, { encoding: 'utf8' });
  if (status !== 0 && status !== 1) throw error ?? new Error(`pgrep failed: ${stderr}`);
  return (stdout.match(/\d+/g) ?? []).map(Number);
}

/** Finds all processes first, so that no server outlives another for long enough to hold an election. */
export function signalAll(launchers: readonly Launcher[], signal: NodeJS.Signals): void {
  for (const pid of launchers.flatMap((launcher) => launcher.pids())) {
    try {
      process.kill(pid, signal);
    } catch (failure) {
      // The process has ended since it was found.
      if ((failure as NodeJS.ErrnoException).code !== 'ESRCH') throw failure;
    }
  }
}

export async function endAll(
  launchers: readonly Launcher[],
  signal: 'SIGTERM' | 'SIGKILL',
  periodMs?: number,
): Promise<void> {
  signalAll(launchers, signal);
  await until('the processes to exit', () => launchers.every((it) => it.pids().length === 0), periodMs);
}
