/** What speaks against something with backups, in words. */
import type { BackupView, RestorePlan } from '../../api/backups.ts';
import type { ApiError } from '../../api/errors.ts';
import { fail, ok, type Result } from '../../base/result.ts';

export function noSuchBackup(backup: string): ApiError {
  return {
    code: 'refused',
    what: `There is no backup ${backup}.`,
    meaning: 'Nothing was done.',
    todo: '`muster backup list` shows those that are there; any other file is named by its path.',
    facts: { backup, reason: 'noSuchBackup' },
  };
}

/** `confirmed`: the id that was given, of another plan; null: none was. */
export function notConfirmed({ id, difference }: RestorePlan, confirmed: string | null): ApiError {
  return {
    code: 'refused',
    what:
      confirmed === null
        ? `This has to be confirmed. Znodes it would overwrite: ${difference.changed}; delete: ${difference.removed}.`
        : `The plan ${confirmed} is not the plan for this situation, which is ${id}.`,
    meaning: 'Znodes that are there would go, or say something else; these are untouched.',
    todo: `Look at the plan (--dry-run), then repeat with --confirm ${id}.`,
    facts: { reason: 'notConfirmed', plan: id },
  };
}

export function nobodyTakesIt(): ApiError {
  return {
    code: 'noQuorum',
    what: 'No member of the ensemble serves clients.',
    meaning: 'A tree comes back through the members that work, and none does.',
    todo: 'Start the members first. When a majority of them is lost for good, see `muster recover --help`.',
    facts: {},
  };
}

/** A restore by ordinary writes that stopped: so many znodes, or some fewer, were written, and nothing undoes that. */
export function stoppedHalfway(error: ApiError, written: number): ApiError {
  const done = `Only a part came back: up to ${written} znodes were written before, and stay so.`;
  return { ...error, meaning: `${error.meaning} ${done}`, facts: { ...error.facts, written } };
}

/** `before`: the backup that was taken first; null: none was. */
export function withWayBack(error: ApiError, before: Pick<BackupView, 'name'> | null): ApiError {
  if (before === null) return error;
  const meaning = `${error.meaning} As it was before: backup ${before.name}.`;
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
      what: `The operating system refused: ${message}.`,
      meaning: 'A file could not be read or written; no half-written one was left.',
      todo: 'Check the path, its permissions and the free space, then repeat.',
      facts: { system: code },
    });
  }
}
