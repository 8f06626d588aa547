/** Identifies a process by pid and start time, because pids are reused, especially after a reboot. */
import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { startPauseWatchdog, stopPauseWatchdog } from './pause-watchdog.ts';
import type { ProcessSignal } from './spawn-port.ts';

const psTimeoutMs = 1_000;
const taskkillTimeoutMs = 5_000;

/** PowerShell starts slowly, but is needed only for the processes of an earlier supervisor. */
const powershellTimeoutMs = 10_000;

/** The process exists, but its start time is unavailable. */
const unknownStart = 'unknown';

const utcPrefix = 'UTC ';

export interface ProcessIdentity {
  readonly pid: number;
  /** The value from `processStart`. */
  readonly start: string;
}

/** `unsure` means that the pid exists but the process cannot be identified. */
export type Presence = 'running' | 'gone' | 'unsure';

/** Returns the start time as an opaque string, or null if the process does not exist. */
export function processStart(pid: number): string | null {
  if (process.platform === 'linux') return linuxStart(pid);
  if (!pidExists(pid)) return null;
  // Querying Windows takes a second. An upper bound suffices: a process that reuses the pid starts later.
  return process.platform === 'win32' ? `by ${Date.now()}` : posixStart(pid);
}

export function presenceOf({ pid, start }: ProcessIdentity): Presence {
  if (process.platform === 'win32')
    return pidExists(pid) ? presenceByStartTime(start, windowsStartMs(pid)) : 'gone';
  const current = processStart(pid);
  if (current === null) return 'gone';
  if (current === unknownStart || start === unknownStart) return 'unsure';
  // Times in different forms cannot be compared.
  if (current.startsWith(utcPrefix) !== start.startsWith(utcPrefix)) return 'unsure';
  return current === start ? 'running' : 'gone';
}

/** Compares a recorded upper bound (`by TIME`) with the actual start time, which is null if unknown. */
export function presenceByStartTime(recorded: string, startedMs: number | null): Presence {
  const recordedMs = Number(/^by (\d+)$/.exec(recorded)?.[1] ?? Number.NaN);
  if (startedMs === null || Number.isNaN(recordedMs)) return 'unsure';
  return startedMs <= recordedMs ? 'running' : 'gone';
}

/** An unidentifiable process counts as running. */
export function isRunning(recorded: ProcessIdentity): boolean {
  return presenceOf(recorded) !== 'gone';
}

/** For frequent polling of a known process. Outside Linux it checks only the pid, which avoids starting `ps`. */
export function isStillRunning(recorded: ProcessIdentity): boolean {
  return process.platform === 'linux' ? isRunning(recorded) : pidExists(recorded.pid);
}

/** Whether a signal has stopped the process; null if that is unknown. */
export function isStoppedBySignal(pid: number): boolean | null {
  const state = process.platform === 'linux' ? linuxStat(pid)?.[0] : psField(pid, 'state', process.env);
  return state === undefined ? null : state.startsWith('T');
}

/** True when the signal was delivered. */
export function deliverSignal(pid: number, signal: ProcessSignal | 'SIGTERM' | 'SIGHUP'): boolean {
  if (process.platform === 'win32' && signal !== 'SIGKILL') return false;
  const isDelivered = kill(pid, signal);
  if (signal === 'SIGSTOP' && isDelivered) startPauseWatchdog(pid);
  else stopPauseWatchdog(pid);
  return isDelivered;
}

/** proc_pid_stat(5): field 3 is the state, field 22 the start in clock ticks since boot. */
function linuxStart(pid: number): string | null {
  const fields = linuxStat(pid);
  const state = fields?.[0];
  const startTicks = fields?.[19];
  if (state === 'Z' || state === 'X' || startTicks === undefined) return null;
  return `${readText('/proc/sys/kernel/random/boot_id')?.trim() ?? ''}/${startTicks}`;
}

/** Returns the fields of /proc/PID/stat after the process name, which may contain spaces and parentheses. */
function linuxStat(pid: number): readonly string[] | undefined {
  const stat = readText(`/proc/${pid}/stat`);
  return stat?.slice(stat.lastIndexOf(')') + 2).split(' ');
}

/** `ps` formats the time for its time zone and locale, so both are fixed. */
export function posixStart(pid: number): string {
  const start = psStart(pid, { ...process.env, LC_ALL: 'C', TZ: 'UTC' });
  return start === unknownStart ? start : utcPrefix + start;
}

function psStart(pid: number, env: NodeJS.ProcessEnv): string {
  return psField(pid, 'lstart', env) ?? unknownStart;
}

function psField(pid: number, name: string, env: NodeJS.ProcessEnv): string | undefined {
  try {
    const output = execFileSync('ps', ['-o', `${name}=`, '-p', String(pid)], { env, timeout: psTimeoutMs });
    return output.toString().trim() || undefined;
  } catch {
    return undefined;
  }
}

/** Works for any user's process. Returns wall-clock time, or null if the query fails. */
function windowsStartMs(pid: number): number | null {
  const created = `(Get-CimInstance Win32_Process -Filter 'ProcessId=${pid}').CreationDate`;
  const command = `([DateTimeOffset]${created}).ToUnixTimeMilliseconds()`;
  try {
    const options = { timeout: powershellTimeoutMs, windowsHide: true };
    const output = execFileSync(
      'powershell.exe',
      ['-NoProfile', '-NonInteractive', '-Command', command],
      options,
    );
    return /^\d+$/.test(output.toString().trim()) ? Number(output) : null;
  } catch {
    return null;
  }
}

export function pidExists(pid: number): boolean {
  return kill(pid, 0);
}

function kill(pid: number, signal: ProcessSignal | 'SIGTERM' | 'SIGHUP' | 0): boolean {
  try {
    return process.kill(pid, signal);
  } catch (failure) {
    // EPERM means that the process exists but belongs to another user.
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

/** Ends a process and its descendants on Windows, or only the process if `taskkill` fails. */
export function killWindowsTree(pid: number): void {
  const options = { windowsHide: true, timeout: taskkillTimeoutMs };
  const { status } = spawnSync('taskkill', ['/pid', String(pid), '/t', '/f'], options);
  if (status !== 0) deliverSignal(pid, 'SIGKILL');
}
