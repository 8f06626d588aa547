/** Errors, states and timeline events for a member process that exits or fails to start. */
import type { ProcessState } from '../api/ensemble.ts';
import { unreachable } from '../base/assert.ts';
import { concatText, type DisplayText } from '../base/i18n/message.ts';
import { supervisorMessages } from '../base/i18n/messages/supervisor.en.ts';
import type { FatalReason } from '../member/protocol/member-messages.ts';
import type { ProcessExit } from './spawn-port.ts';
import type { NewEvent } from './timeline.ts';

/** The grace period before a stopping member is killed. */
export const stopTimeoutMs = 3_000;
/** The limit from spawn to `ready`, which allows for reading a long log. */
export const readyTimeoutMs = 30_000;

export const notReady: FatalReason = {
  code: 'notReady',
  what: supervisorMessages.startTimeout({ seconds: readyTimeoutMs / 1_000 }),
  meaning: supervisorMessages.startTimeoutDetail,
  todo: supervisorMessages.startTimeoutAdvice,
};

export const notStopped: FatalReason = {
  code: 'notStopped',
  what: supervisorMessages.stopTimeout({ seconds: stopTimeoutMs / 1_000 }),
  meaning: supervisorMessages.stopTimeoutDetail,
  todo: supervisorMessages.stopTimeoutAdvice,
};

/** The process exited during startup without reporting an error. */
export function endedEarly(
  member: number,
  { logFile, outputFile }: { readonly logFile: string; readonly outputFile: string },
): Omit<FatalReason, 'code'> {
  return {
    what: supervisorMessages.exitedEarly({ member }),
    meaning: supervisorMessages.exitedEarlyDetail,
    todo: supervisorMessages.exitedEarlyAdvice({ logFile, outputFile }),
  };
}

export function systemRefused(problem: DisplayText): FatalReason {
  return {
    code: 'spawnFailed',
    what: supervisorMessages.spawnFailed({ problem }),
    meaning: supervisorMessages.spawnFailedDetail,
    todo: supervisorMessages.spawnFailedAdvice,
  };
}

export interface ProcessEnd {
  readonly asked: 'nothing' | 'stop' | 'kill';
  /** Null if the process was never spawned. */
  readonly pid: number | null;
  readonly exit: ProcessExit;
  readonly fatal: FatalReason | null;
}

/** The state after a kill, an unexpected exit or a failed start. */
export function crashed({ asked, exit, fatal }: Omit<ProcessEnd, 'pid'>): ProcessState {
  const reason = fatal === null ? null : reasonText(fatal);
  const ended = { exitCode: exit.code, signal: exit.signal, killed: asked === 'kill' };
  return { kind: 'crashed', ...ended, reason, code: fatal?.code ?? null };
}

function reasonText({ what, meaning, todo }: FatalReason): DisplayText {
  return concatText`${what} ${meaning} ${todo}`;
}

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
      // The member learned of its removal before the stop request arrived, so this is not a crash.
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
          // The supervisor itself does not restart crashed members.
          recovery: 'operator',
        },
      };
    default:
      return unreachable(end.asked);
  }
}
