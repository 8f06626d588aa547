/** What speaks against something with backups, in words. */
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

/** `confirmed`: the id that was given, of another plan; null: none was. */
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

/** A restore by ordinary writes that stopped: so many znodes, or some fewer, were written, and nothing undoes that. */
export function stoppedHalfway(error: ApiError, written: number): ApiError {
  const done = backupMessages.onlyPartCame({ written });
  return { ...error, meaning: concatText`${error.meaning} ${done}`, facts: { ...error.facts, written } };
}

/** `before`: the backup that was taken first; null: none was. */
export function withWayBack(error: ApiError, before: Pick<BackupView, 'name'> | null): ApiError {
  if (before === null) return error;
  const meaning = backupMessages.asBeforeBackup({ meaning: error.meaning, name: before.name });
  return { ...error, meaning, facts: { ...error.facts, before: before.name } };
}

/** Does something to files; what the operating system says against it is an answer. */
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
