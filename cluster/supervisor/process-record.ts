/**
 * Remembers each member's process on disk, so that a supervisor started after another was killed
 * finds the members that are still ending: two processes on one data directory would ruin it.
 */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { z } from 'zod';
import { supervisorMessages } from '../base/i18n/messages/supervisor.en.ts';
import { fail, ok, type Result } from '../base/result.ts';
import type { StartError } from './failures.ts';
import { deliverSignal, isRunning, presenceOf, processStart } from './process-identity.ts';

const processRecord = z.object({ pid: z.number().int().positive(), start: z.string() });
type ProcessRecord = z.infer<typeof processRecord>;

/** How long a member without a supervisor may take to end by itself (it promises one second). */
const orphanGraceMs = 2_000;
const pollMs = 20;

export function recordProcess(file: string, pid: number): void {
  const start = processStart(pid);
  if (start !== null) writeFileSync(file, JSON.stringify({ pid, start }), { mode: 0o600 });
}

/** Never fails: a record that stays, on a read-only disk say, names a process that is found to be gone. */
export function forgetProcess(file: string): void {
  try {
    rmSync(file, { force: true });
  } catch {
    // Whoever reads it looks whether that very process still runs.
  }
}

/** The pid of a member's process that runs, of whatever supervisor; null when there is none. */
export function runningProcess(file: string): number | null {
  const recorded = readRecord(file);
  return recorded !== null && isRunning(recorded) ? recorded.pid : null;
}

/**
 * Waits for a process of an earlier supervisor to end, and ends it when it does not. One that may be a stranger's is
 * left alone: its pid comes back. Null: nothing is left.
 */
export async function endOrphan(file: string): Promise<number | null> {
  const orphan = readRecord(file);
  if (orphan === null) return null;
  // It may have been paused: then it has not yet noticed that it is alone.
  const presence = presenceOf(orphan);
  if (presence === 'running') deliverSignal(orphan.pid, 'SIGCONT');
  if (presence !== 'gone' && !(await ended(orphan, orphanGraceMs))) {
    // Asked again: it may have ended meanwhile, and a stranger have its pid.
    const stillThere = presenceOf(orphan);
    if (stillThere === 'unsure') return orphan.pid;
    if (stillThere === 'running') {
      deliverSignal(orphan.pid, 'SIGKILL');
      await ended(orphan, orphanGraceMs);
    }
  }
  forgetProcess(file);
  return null;
}

/** As `endOrphan`, for several records. Fails when a process is left that may be Muster's. */
export async function endAllOrphans(files: readonly string[]): Promise<Result<null, StartError>> {
  const left = await Promise.all(files.map(async (file) => ({ file, pid: await endOrphan(file) })));
  for (const { file, pid } of left) if (pid !== null) return fail(mayStillRun(file, pid));
  return ok(null);
}

async function ended({ pid }: ProcessRecord, withinMs: number): Promise<boolean> {
  for (let waitedMs = 0; waitedMs < withinMs; waitedMs += pollMs) {
    if (processStart(pid) === null) return true;
    await delay(pollMs);
  }
  return processStart(pid) === null;
}

function readRecord(file: string): ProcessRecord | null {
  try {
    const parsed = processRecord.safeParse(JSON.parse(readFileSync(file, 'utf8')));
    return parsed.success ? parsed.data : null;
  } catch {
    // Absent, or cut short by the supervisor's own death: the process was then never told to start.
    return null;
  }
}

function mayStillRun(file: string, pid: number): StartError {
  return {
    code: 'folderUnusable',
    what: supervisorMessages.processMayMusters({ pid, file }),
    meaning: supervisorMessages.twoProcessesOn,
    todo: supervisorMessages.lookAtProcess({ pid, file }),
    facts: { pid, file },
  };
}
