/** API errors for rejected recovery requests. */
import type { ApiError } from '../../api/errors.ts';
import type { RecoveryRefusal } from '../../api/recovery.ts';
import { recoveryMessages } from '../../base/i18n/messages/recovery.en.ts';

/** `facts.reason` has the code that `muster recover` shows. */
export function refusedRecovery({ code, what, meaning, todo }: RecoveryRefusal): ApiError {
  return { code: 'refused', what, meaning, todo, facts: { reason: code } };
}

export function planChanged(id: string): RecoveryRefusal {
  return {
    code: 'planChanged',
    what: recoveryMessages.planNotPlan({ id }),
    meaning: recoveryMessages.somethingChangedSince,
    todo: recoveryMessages.lookAtAgain,
  };
}

export function refoundingChanged(id: string): RecoveryRefusal {
  return {
    ...planChanged(id),
    meaning: recoveryMessages.somethingChangedSince2,
    todo: recoveryMessages.lookAtAgain2,
  };
}

export function alreadyRecovering(): ApiError {
  return refusedRecovery({
    code: 'recoveryRunning',
    what: recoveryMessages.recoveryUnderWay,
    meaning: recoveryMessages.twoAtTime,
    todo: recoveryMessages.waitForTimeline,
  });
}

export function onlyInDrills(): ApiError {
  return refusedRecovery({
    code: 'onlyInDrills',
    what: recoveryMessages.filesMembersChanged,
    meaning: recoveryMessages.theyAllRemembers,
    todo: recoveryMessages.giveDirectoryUp,
  });
}

export function backInTime(): ApiError {
  return refusedRecovery({
    code: 'backInTime',
    what: recoveryMessages.ensembleWouldGo,
    meaning: recoveryMessages.clientsHaveSeen,
    todo: recoveryMessages.letBeginNew,
  });
}
