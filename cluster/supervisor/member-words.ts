/** What is said about a member's process that did not start, or that ended. */
import type { ProcessState } from '../api/ensemble.ts';
import { unreachable } from '../base/assert.ts';
import type { FatalReason } from '../member/protocol/member-messages.ts';
import type { ProcessExit } from './spawn-port.ts';
import type { NewEvent } from './timeline.ts';

/** A member asked to stop has this long before it is killed. */
export const stopTimeoutMs = 3_000;
/** From the start of the process to `ready`: reading a long log takes its time. */
export const readyTimeoutMs = 30_000;

export const notReady: FatalReason = {
  code: 'notReady',
  what: `The member was not ready within ${readyTimeoutMs / 1_000} s.`,
  meaning: 'Its process hung while starting and was ended.',
  todo: "Read the member's log, then start it again.",
};

export const notStopped: FatalReason = {
  code: 'notStopped',
  what: `The member did not stop within ${stopTimeoutMs / 1_000} s and was killed.`,
  meaning: 'What it acknowledged is on disk; its next start reads it back.',
  todo: "Read the member's log to see what held it up.",
};

/** It went without a word. */
export function endedEarly(
  member: number,
  { logFile, outputFile }: { readonly logFile: string; readonly outputFile: string },
): Omit<FatalReason, 'code'> {
  return {
    what: `Member ${member} ended before it was ready.`,
    meaning: 'It was stopped or killed, or it failed without a word.',
    todo: `Read ${logFile} and ${outputFile}, then start it again.`,
  };
}

export function systemRefused(problem: string): FatalReason {
  return {
    code: 'spawnFailed',
    what: `The process could not be started: ${problem}`,
    meaning: 'The operating system refused; the data was not touched.',
    todo: 'Check free memory, disk space and permissions, then start the member again.',
  };
}

export interface ProcessEnd {
  readonly asked: 'nothing' | 'stop' | 'kill';
  /** Null: it never began. */
  readonly pid: number | null;
  readonly exit: ProcessExit;
  readonly fatal: FatalReason | null;
}

/** The state of a member whose process ended, or never began, without being asked to stop. */
export function crashed({ asked, exit, fatal }: Omit<ProcessEnd, 'pid'>): ProcessState {
  const reason = fatal === null ? null : reasonText(fatal);
  const ended = { exitCode: exit.code, signal: exit.signal, killed: asked === 'kill' };
  return { kind: 'crashed', ...ended, reason, code: fatal?.code ?? null };
}

/** The three sentences as one text. */
function reasonText({ what, meaning, todo }: FatalReason): string {
  return `${what} ${meaning} ${todo}`;
}

/** The timeline event of a process's end. */
export function describeEnd(end: ProcessEnd): Omit<NewEvent, 'member'> {
  const facts = { pid: end.pid, exitCode: end.exit.code, signal: end.exit.signal };
  switch (end.asked) {
    case 'stop': {
      const forced = end.exit.signal !== null;
      return { kind: 'memberStopped', level: forced ? 'warn' : 'info', facts: { ...facts, forced } };
    }
    case 'kill':
      return { kind: 'memberKilled', level: 'warn', facts };
    case 'nothing':
      // The ensemble gave its directory up, and it heard of that before it was asked to stop.
      if (end.fatal?.code === 'removedSeat') {
        return { kind: 'memberStopped', level: 'warn', facts: { ...facts, reason: end.fatal.what } };
      }
      return {
        kind: 'memberCrashed',
        level: 'error',
        facts: {
          ...facts,
          code: end.fatal?.code ?? null,
          reason: end.fatal?.what ?? null,
          todo: end.fatal?.todo ?? null,
          // Passive recovery: nobody but the operator starts it again.
          recovery: 'operator',
        },
      };
    default:
      return unreachable(end.asked);
  }
}
