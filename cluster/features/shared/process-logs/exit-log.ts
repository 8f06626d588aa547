/** Logs what a member cannot log itself, as a service manager would: an abnormal exit or a rejected start. */
import { appendFileSync, mkdirSync } from 'node:fs';
import { join, sep } from 'node:path';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import { memberFolders } from '#control/supervisor/data-folder.ts';

export function logProcessExit(dataFolder: string, event: EnsembleEvent): void {
  const message = describeExit(event)?.replaceAll(dataFolder + sep, '');
  if (message === undefined || event.member === null) return;
  const { log } = memberFolders(dataFolder, event.member);
  const line = { at: new Date(event.atMs).toISOString(), level: 'error', event: 'exited', message };
  try {
    mkdirSync(log, { recursive: true, mode: 0o700 });
    appendFileSync(join(log, 'supervisor.log'), `${JSON.stringify(line)}\n`);
  } catch (failure) {
    process.emitWarning(`Cannot log the exit of member ${event.member}: ${String(failure)}`);
  }
}

/** A requested kill reads like any other, so the log does not reveal who sent the signal. */
function describeExit({ kind, facts }: EnsembleEvent): string | null {
  const { pid = null, signal = null, reason = null, exitCode, forced } = facts;
  if (kind !== 'memberCrashed' && kind !== 'memberKilled' && !(kind === 'memberStopped' && forced))
    return null;
  if (pid === null) return `Cannot start: ${reason}`;
  if (signal === null) return `Process ${pid} exited${exitCode === null ? '' : ` with code ${exitCode}`}`;
  return `Process ${pid} was terminated by ${signal}${reason === null ? '' : `: ${reason}`}`;
}
