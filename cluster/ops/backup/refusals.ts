/** API errors for backup and restore operations. */
import type { BackupView, RestorePlan } from '../../api/backups.ts';
import type { ApiError } from '../../api/errors.ts';
import { concatText } from '../../base/i18n/message.ts';
import { backupMessages } from '../../base/i18n/messages/backup.en.ts';
import { fail, ok, type Result } from '../../base/result.ts';

export function noSuchBackup(backup: string): ApiError {
  return {
    code: 'refused',
    what: backupMessages.thereNoBackup({ backup }),
    meaning: backupMessages.nothingDone,
    todo: backupMessages.musterBackupList,
    facts: { backup, reason: 'noSuchBackup' },
  };
}

/** `confirmed` is the mismatching plan ID, or null if none was supplied. */
export function notConfirmed({ id, difference }: RestorePlan, confirmed: string | null): ApiError {
  return {
    code: 'refused',
    what:
      confirmed === null
        ? backupMessages.thisHasConfirmed({ changed: difference.changed, removed: difference.removed })
        : backupMessages.planNotPlan({ confirmed, id }),
    meaning: backupMessages.znodesThereWould,
    todo: backupMessages.lookAtPlan({ id }),
    facts: { reason: 'notConfirmed', plan: id },
  };
}

export function nobodyTakesIt(): ApiError {
  return {
    code: 'noQuorum',
    what: backupMessages.noMemberEnsemble,
    meaning: backupMessages.treeComesBack,
    todo: backupMessages.startMembersFirst,
    facts: {},
  };
}

/** Adds that up to `written` znodes were written and are not rolled back. */
export function stoppedHalfway(error: ApiError, written: number): ApiError {
  const done = backupMessages.onlyPartCame({ written });
  return { ...error, meaning: concatText`${error.meaning} ${done}`, facts: { ...error.facts, written } };
}

/** Adds the name of the backup taken before the restore, if any. */
export function withWayBack(error: ApiError, before: Pick<BackupView, 'name'> | null): ApiError {
  if (before === null) return error;
  const meaning = backupMessages.asBeforeBackup({ meaning: error.meaning, name: before.name });
  return { ...error, meaning, facts: { ...error.facts, before: before.name } };
}

/** Converts system errors into API errors and rethrows anything else. */
export async function onFiles<Value>(work: () => Value | Promise<Value>): Promise<Result<Value, ApiError>> {
  try {
    return ok(await work());
  } catch (failure) {
    const { syscall, message, code = '' } = failure as NodeJS.ErrnoException;
    if (syscall === undefined) throw failure;
    return fail({
      code: 'operationFailed',
      what: backupMessages.operatingSystemRefused({ message }),
      meaning: backupMessages.fileCouldNot,
      todo: backupMessages.checkPathPermissions,
      facts: { system: code },
    });
  }
}
