/** Errors from starting an ensemble and from operations on members. */

import type { ProcessState } from '../api/ensemble.ts';
import type { ApiError, ApiErrorCode } from '../api/errors.ts';
import type { DisplayText } from '../base/i18n/message.ts';
import { supervisorMessages } from '../base/i18n/messages/supervisor.en.ts';

export interface StartError {
  readonly code:
    | 'folderInUse'
    | 'foreignFolder'
    | 'damagedFolder'
    | 'olderFolder'
    | 'newerFolder'
    | 'folderUnusable'
    | 'membersDiffer'
    | 'noPorts'
    | 'noCertificates'
    | 'settingsContradict'
    | 'creationFailed';
  readonly what: DisplayText;
  readonly meaning: DisplayText;
  readonly todo: DisplayText;
  readonly facts: ApiError['facts'];
}

export function creationFailed(folder: string, cause: ApiError): StartError {
  return {
    code: 'creationFailed',
    what: supervisorMessages.ensembleCouldNot({ what: cause.what }),
    meaning: supervisorMessages.noMemberHas({ meaning: cause.meaning }),
    todo: cause.todo,
    facts: { ...cause.facts, folder },
  };
}

export function folderUnusable(folder: string, problem: DisplayText): StartError {
  return {
    code: 'folderUnusable',
    what: supervisorMessages.dataFolderCannot({ folder, problem }),
    meaning: supervisorMessages.operatingSystemRefused,
    todo: supervisorMessages.checkPermissionsAnd,
    facts: { folder, problem },
  };
}

export function unknownMember(member: number): ApiError {
  return operation('unknownMember', {
    what: supervisorMessages.thereNoMember({ member }),
    meaning: supervisorMessages.ensembleHasNo,
    todo: supervisorMessages.lookAtMuster,
    facts: { member },
  });
}

export function memberRemoved(member: number): ApiError {
  return operation('unknownMember', {
    what: supervisorMessages.memberRemovedFrom({ member }),
    meaning: supervisorMessages.dataDirectoryArchived,
    todo: supervisorMessages.takeMemberIn({ member }),
    facts: { member },
  });
}

/** An operation was aborted because `ensemble.json` could not be saved. */
export function notRecorded({ what, meaning, todo, facts }: StartError): ApiError {
  return operation('operationFailed', {
    what,
    meaning: supervisorMessages.nothingMoreDone({ meaning }),
    todo,
    facts,
  });
}

export function wrongState(member: number, state: ProcessState['kind'], wanted: string): ApiError {
  return operation('wrongState', {
    what: `Member ${member} is ${state}, so it cannot be ${wanted}.`,
    meaning: supervisorMessages.membersProcessNot,
    todo: supervisorMessages.lookAtMuster2,
    facts: { member, state },
  });
}

export function closing(): ApiError {
  return operation('closing', {
    what: supervisorMessages.ensembleBeingStopped,
    meaning: supervisorMessages.instanceStoppingAnd,
    todo: supervisorMessages.startAgainWith,
    facts: {},
  });
}

export function noAnswer(member: number, timeoutMs: number): ApiError {
  return operation('deadline', {
    what: supervisorMessages.memberDidNot({ member, timeoutMs }),
    meaning: supervisorMessages.processPausedOverloaded,
    todo: supervisorMessages.lookAtState,
    facts: { member, timeoutMs },
  });
}

export function actionLate(what: DisplayText, waitedMs: number): ApiError {
  return operation('deadline', {
    what: supervisorMessages.withinS({ what, Math: waitedMs / 1_000 }),
    meaning: supervisorMessages.askedForAnd,
    todo: supervisorMessages.lookAtMuster3,
    facts: { waitedMs },
  });
}

export function nobodyRuns(): ApiError {
  return operation('wrongState', {
    what: supervisorMessages.noMemberRunning,
    meaning: supervisorMessages.onlyRunningMember,
    todo: supervisorMessages.startOneFirst,
    facts: {},
  });
}

export function wrongAnswer(member: number): ApiError {
  return operation('internal', {
    what: supervisorMessages.memberAnsweredSomething({ member }),
    meaning: supervisorMessages.thisDefectMuster,
    todo: supervisorMessages.lookAtStatus,
    facts: { member },
  });
}

export function operationFailed(
  member: number,
  {
    what,
    meaning,
    todo,
  }: { readonly what: DisplayText; readonly meaning: DisplayText; readonly todo: DisplayText },
): ApiError {
  return operation('operationFailed', { what, meaning, todo, facts: { member } });
}

export function notSignalled(member: number, wanted: string): ApiError {
  return operationFailed(member, {
    what: `Member ${member} could not be ${wanted}.`,
    meaning: supervisorMessages.processHasJust,
    todo: supervisorMessages.lookAtState,
  });
}

export function invalidInput(what: DisplayText): ApiError {
  return operation('invalidInput', {
    what,
    meaning: supervisorMessages.requestContradictsItself,
    todo: supervisorMessages.correctInputAnd,
    facts: {},
  });
}

function operation(code: ApiErrorCode, rest: Omit<ApiError, 'code'>): ApiError {
  return { code, ...rest };
}
