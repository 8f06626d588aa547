/** What is said about a member's process that did not start, or that ended. */
import type { ProcessState } from '../api/ensemble.ts';
import { unreachable } from '../base/assert.ts';
import { concatText, type DisplayText } from '../base/i18n/message.ts';
import { supervisorMessages } from '../base/i18n/messages/supervisor.en.ts';
import type { FatalReason } from '../member/protocol/member-messages.ts';
import type { ProcessExit } from './spawn-port.ts';
import type { NewEvent } from './timeline.ts';

/** A member asked to stop has this long before it is killed. */
export const stopTimeoutMs = 3_000;
/** From the start of the process to `ready`: reading a long log takes its time. */
export const readyTimeoutMs = 30_000;

export const notReady: FatalReason = {
  code: 'notReady',
  what: supervisorMessages.memberNotReady({ readyTimeoutMs: readyTimeoutMs / 1_000 }),
  meaning: supervisorMessages.processHungWhile,
  todo: supervisorMessages.readMembersLog,
};

export const notStopped: FatalReason = {
  code: 'notStopped',
  what: supervisorMessages.memberDidNot2({ stopTimeoutMs: stopTimeoutMs / 1_000 }),
  meaning: supervisorMessages.whatAcknowledgedOn,
  todo: supervisorMessages.readMembersLog2,
};

/** It went without a word. */
export function endedEarly(
  member: number,
  { logFile, outputFile }: { readonly logFile: string; readonly outputFile: string },
): Omit<FatalReason, 'code'> {
  return {
    what: supervisorMessages.memberEndedBefore({ member }),
    meaning: supervisorMessages.stoppedOrKilled,
    todo: supervisorMessages.readAndThen({ logFile, outputFile }),
  };
}

export function systemRefused(problem: DisplayText): FatalReason {
  return {
    code: 'spawnFailed',
    what: supervisorMessages.processCouldNot({ problem }),
    meaning: supervisorMessages.operatingSystemRefused2,
    todo: supervisorMessages.checkFreeMemory,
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
function reasonText({ what, meaning, todo }: FatalReason): DisplayText {
  return concatText`${what} ${meaning} ${todo}`;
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
