/** Errors, states and events for a member process that exits or fails to start. */
import type { ProcessState } from '#api/ensemble/ensemble.ts';
import { unreachable } from '#base/assert.ts';
import type { FatalReason } from '#engine/member/protocol/member-messages.ts';
import { concatText, type DisplayText } from '#i18n/message.ts';
import { supervisorMessages } from '#i18n/messages/supervisor.en.ts';
import type { NewEvent } from './event-history.ts';
import type { ProcessExit } from './spawn-port.ts';

/** The grace period before a stopping member is killed. */
export const stopTimeoutMs = 3_000;
/** The limit from spawn to `ready`, which allows for reading a long log. */
export const readyTimeoutMs = 30_000;

export const startTimedOut: FatalReason = {
  code: 'notReady',
  what: supervisorMessages.startTimeout({ seconds: readyTimeoutMs / 1_000 }),
  meaning: supervisorMessages.startTimeoutDetail,
  todo: supervisorMessages.startTimeoutAdvice,
};

export const stopTimedOut: FatalReason = {
  code: 'notStopped',
  what: supervisorMessages.stopTimeout({ seconds: stopTimeoutMs / 1_000 }),
  meaning: supervisorMessages.stopTimeoutDetail,
  todo: supervisorMessages.stopTimeoutAdvice,
};

/** The process exited during startup without reporting an error. */
export function exitedEarly(
  member: number,
  { logFile, outputFile }: { readonly logFile: string; readonly outputFile: string },
): Omit<FatalReason, 'code'> {
  return {
    what: supervisorMessages.exitedEarly({ member }),
    meaning: supervisorMessages.exitedEarlyDetail,
    todo: supervisorMessages.exitedEarlyAdvice({ logFile, outputFile }),
  };
}

export function spawnFailed(problem: DisplayText): FatalReason {
  return {
    code: 'spawnFailed',
    what: supervisorMessages.spawnFailed({ problem }),
    meaning: supervisorMessages.spawnFailedDetail,
    todo: supervisorMessages.spawnFailedAdvice,
  };
}

export interface ExitDetails {
  readonly requestedExit: 'nothing' | 'stop' | 'kill';
  /** Null if the process was never spawned. */
  readonly pid: number | null;
  readonly exit: ProcessExit;
  readonly fatal: FatalReason | null;
  /** The operator requested the exit without the supervisor. */
  readonly isExternal?: boolean;
}

/** The state after a kill, an unexpected exit or a failed start. */
export function crashedState({ requestedExit, exit, fatal }: Omit<ExitDetails, 'pid'>): ProcessState {
  const reason = fatal === null ? null : reasonText(fatal);
  const status = { exitCode: exit.code, signal: exit.signal, killed: requestedExit === 'kill' };
  return { kind: 'crashed', ...status, reason, code: fatal?.code ?? null };
}

function reasonText({ what, meaning, todo }: FatalReason): DisplayText {
  return meaning === '' ? concatText`${what} ${todo}` : concatText`${what} ${meaning} ${todo}`;
}

export function exitEvent(details: ExitDetails): Omit<NewEvent, 'member'> {
  const { pid, exit, isExternal } = details;
  const facts = { pid, exitCode: exit.code, signal: exit.signal, ...(isExternal && { external: true }) };
  switch (details.requestedExit) {
    case 'stop': {
      const forced = details.exit.signal !== null;
      return { kind: 'memberStopped', level: forced ? 'warn' : 'info', facts: { ...facts, forced } };
    }
    case 'kill':
      return { kind: 'memberKilled', level: 'warn', facts };
    case 'nothing':
      // The member learned of its removal before the stop request arrived, so this is not a crash.
      if (details.fatal?.code === 'removedMember') {
        return { kind: 'memberStopped', level: 'warn', facts: { ...facts, reason: details.fatal.what } };
      }
      return {
        kind: 'memberCrashed',
        level: 'error',
        facts: {
          ...facts,
          code: details.fatal?.code ?? null,
          reason: details.fatal?.what ?? null,
          todo: details.fatal?.todo ?? null,
          // The supervisor itself does not restart crashed members.
          recovery: 'operator',
        },
      };
    default:
      return unreachable(details.requestedExit);
  }
}
