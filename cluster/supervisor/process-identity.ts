/**
 * Tells one process from another that was given the same pid later: a pid and when it started. A
 * lock file that names only a pid would name a stranger after a reboot.
 */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { startPauseWatchdog, stopPauseWatchdog } from './pause-watchdog.ts';
import type { ProcessSignal } from './spawn-port.ts';

/** Longest wait for `ps`. */
const psTimeoutMs = 1_000;

/** It is slow to start, and asked only about what an earlier supervisor left. */
const powershellTimeoutMs = 10_000;

/** Stands for "runs, but this system does not tell since when". */
const unknownStart = 'unknown';

const utcPrefix = 'UTC ';

export interface ProcessMark {
  readonly pid: number;
  /** As `processStart` said it. */
  readonly start: string;
}

/** `unsure`: something runs under this pid, and the system does not tell whether it is that process. */
export type Presence = 'running' | 'gone' | 'unsure';

/** When a running process started, as an opaque text; null when no such process runs. */
export function processStart(pid: number): string | null {
  if (process.platform === 'linux') return linuxStart(pid);
  if (!exists(pid)) return null;
  // Asking Windows takes a second. That it had started by now is enough: who gets its pid later starts later.
  return process.platform === 'win32' ? `by ${Date.now()}` : posixStart(pid);
}

/** Whether the process that was marked still runs. */
export function presenceOf({ pid, start }: ProcessMark): Presence {
  if (process.platform === 'win32') return exists(pid) ? presenceBy(start, windowsStartMs(pid)) : 'gone';
  const current = processStart(pid);
  if (current === null) return 'gone';
  if (current === unknownStart || start === unknownStart) return 'unsure';
  // Earlier versions recorded the start in the caller's time zone and locale.
  if (current.startsWith(utcPrefix) && !start.startsWith(utcPrefix))
    return psStart(pid, process.env) === start ? 'running' : 'gone';
  return current === start ? 'running' : 'gone';
}

/** The same where it is known when the process started that has the pid now; null: it is not. */
export function presenceBy(mark: string, startedMs: number | null): Presence {
  const markedMs = Number(/^by (\d+)$/.exec(mark)?.[1] ?? Number.NaN);
  if (startedMs === null || Number.isNaN(markedMs)) return 'unsure';
  return startedMs <= markedMs ? 'running' : 'gone';
}

/** In doubt it runs. */
export function isRunning(mark: ProcessMark): boolean {
  return presenceOf(mark) !== 'gone';
}

/** True when the signal was delivered. */
export function deliverSignal(pid: number, signal: ProcessSignal): boolean {
  if (process.platform === 'win32' && signal !== 'SIGKILL') return false;
  const isDelivered = kill(pid, signal);
  if (signal === 'SIGSTOP' && isDelivered) startPauseWatchdog(pid);
  else stopPauseWatchdog(pid);
  return isDelivered;
}

/** proc_pid_stat(5): field 3 is the state, field 22 the start in clock ticks since boot. */
function linuxStart(pid: number): string | null {
  const stat = readText(`/proc/${pid}/stat`);
  if (stat === null) return null;
  // Field 2, the name, may hold spaces and parentheses: count from its end.
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  const [state, startTicks] = [fields[0], fields[19]];
  if (state === 'Z' || state === 'X' || startTicks === undefined) return null;
  return `${readText('/proc/sys/kernel/random/boot_id')?.trim() ?? ''}/${startTicks}`;
}

/** `ps` formats the time for its time zone and locale, so both are fixed. */
export function posixStart(pid: number): string {
  const start = psStart(pid, { ...process.env, LC_ALL: 'C', TZ: 'UTC' });
  return start === unknownStart ? start : utcPrefix + start;
}

function psStart(pid: number, env: NodeJS.ProcessEnv): string {
  try {
    const started = execFileSync('ps', ['-o', 'lstart=', '-p', String(pid)], { env, timeout: psTimeoutMs });
    return started.toString().trim() || unknownStart;
  } catch {
    return unknownStart;
  }
}

/** Of any user's process, in wall milliseconds; null when Windows does not say it in time. */
function windowsStartMs(pid: number): number | null {
  const created = `(Get-CimInstance Win32_Process -Filter 'ProcessId=${pid}').CreationDate`;
  const command = `([DateTimeOffset]${created}).ToUnixTimeMilliseconds()`;
  try {
    const options = { timeout: powershellTimeoutMs, windowsHide: true };
    const said = execFileSync(
      'powershell.exe',
      ['-NoProfile', '-NonInteractive', '-Command', command],
      options,
    );
    return /^\d+$/.test(said.toString().trim()) ? Number(said) : null;
  } catch {
    return null;
  }
}

function exists(pid: number): boolean {
  return kill(pid, 0);
}

function kill(pid: number, signal: ProcessSignal | 0): boolean {
  try {
    return process.kill(pid, signal);
  } catch (failure) {
    // EPERM: it runs, but is not ours to signal.
    return signal === 0 && (failure as NodeJS.ErrnoException).code === 'EPERM';
  }
}

function readText(path: string): string | null {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return null;
  }
}
