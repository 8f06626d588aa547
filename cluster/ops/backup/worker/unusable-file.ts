/** File errors thrown inside a job, and their conversion to API errors. */
import type { ApiError } from '../../../api/errors.ts';
import { MalformedInput } from '../../../base/bytes.ts';
import { errorText, LocalizedError } from '../../../base/i18n/error.ts';
import type { DisplayText } from '../../../base/i18n/message.ts';
import { backupMessages } from '../../../base/i18n/messages/backup.en.ts';
import { fail, type Result } from '../../../base/result.ts';
import { fileError, isSystemError } from '../refusals.ts';

export class UnusableFile extends LocalizedError {
  readonly file: string;

  constructor(file: string, what: DisplayText) {
    super(what);
    this.file = file;
  }
}

/** Rethrows parse and system errors as `UnusableFile`. */
export async function reading<Value>(file: string, read: () => Promise<Value>): Promise<Value> {
  try {
    return await read();
  } catch (failure) {
    if (failure instanceof MalformedInput || isSystemError(failure))
      throw new UnusableFile(file, errorText(failure));
    throw failure;
  }
}

/** Converts `UnusableFile` and system errors into a failed result. */
export async function answering<Value>(
  work: () => Promise<Result<Value, ApiError>>,
): Promise<Result<Value, ApiError>> {
  try {
    return await work();
  } catch (failure) {
    if (failure instanceof UnusableFile) return fail(unusable(failure));
    if (isSystemError(failure)) return fail(fileError(failure));
    throw failure;
  }
}

function unusable({ file, message, text }: UnusableFile): ApiError {
  return {
    code: 'refused',
    what: backupMessages.unusableFile({ file, problem: text }),
    meaning: backupMessages.unusableFileDetail,
    todo: backupMessages.unusableFileAdvice,
    facts: { file, problem: message },
  };
}

