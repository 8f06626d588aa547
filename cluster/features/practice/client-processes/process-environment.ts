/** Reads the environment with which a process was started. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { orElse } from './linux-sockets.ts';

const timeoutMs = 2_000;

/** Returns a test for the start of a variable's value. Null on Windows, after the exit, and for another user's process. */
export function readEnvironment(pid: number): ((name: string, start: string) => boolean) | null {
  if (process.platform === 'win32') return null;
  const text =
    process.platform === 'linux'
      ? orElse(() => readFileSync(`/proc/${pid}/environ`, 'utf8'), '').replaceAll('\0', ' ')
      : spawnSync('ps', ['-Eww', '-o', 'command=', '-p', String(pid)], {
          encoding: 'utf8',
          timeout: timeoutMs,
        }).stdout;
  return text ? (name, start) => ` ${text}`.includes(` ${name}=${start}`) : null;
}
