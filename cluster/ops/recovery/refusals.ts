/** Why a recovery is not begun, in words (promise 10). */
import type { ApiError } from '../../api/errors.ts';
import type { RecoveryRefusal } from '../../api/recovery.ts';

/** `facts.reason` has the code that `muster recover` shows. */
export function refusedRecovery({ code, what, meaning, todo }: RecoveryRefusal): ApiError {
  return { code: 'refused', what, meaning, todo, facts: { reason: code } };
}

/** A plan's id that does not hold (any more). */
export function planChanged(id: string): RecoveryRefusal {
  return {
    code: 'planChanged',
    what: `The plan ${id} is not the plan for the situation as it is.`,
    meaning:
      'Something changed since it was made, or it was made for another survivor; nothing was changed by it.',
    todo: 'Look at it again: `muster recover --survivor N`.',
  };
}

/** As `planChanged`, of a new founding. */
export function refoundingChanged(id: string): RecoveryRefusal {
  return {
    ...planChanged(id),
    meaning:
      'Something changed since it was made, or it was made for another backup; nothing was changed by it.',
    todo: 'Look at it again: `muster refound BACKUP`.',
  };
}

export function alreadyRecovering(): ApiError {
  return refusedRecovery({
    code: 'recoveryRunning',
    what: 'A recovery is under way already.',
    meaning: 'Two at a time would spoil each other; nothing was done.',
    todo: 'Wait for it: the timeline shows each step.',
  });
}

export function onlyInDrills(): ApiError {
  return refusedRecovery({
    code: 'onlyInDrills',
    what: 'Files of members are changed by hand in the ensemble of a drill alone.',
    meaning: 'They are all that remembers what was acknowledged; nothing was touched.',
    todo: 'To give a directory up, use `muster member replace N`: it is archived, not deleted.',
  });
}

export function backInTime(): ApiError {
  return refusedRecovery({
    code: 'backInTime',
    what: "The ensemble would go back to the backup's own epoch.",
    meaning: 'Clients that have seen later transactions would be refused for good; nothing was done.',
    todo: 'Let it begin a new epoch, as it does by itself.',
  });
}
