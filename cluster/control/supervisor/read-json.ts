/** Reads a stored JSON file, and distinguishes a missing file from one that cannot be used. */
import type { z } from 'zod';
import { localizeProblem } from '../../api/validation.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import { readTextFile, regularFile } from '../../engine/runtime/text-file.ts';
import { restoreMessages } from '../../i18n/envelope.ts';
import { errorText } from '../../i18n/error.ts';
import type { DisplayText } from '../../i18n/message.ts';
import { serverMessages } from '../../i18n/messages/server.en.ts';

/** Enough for the maximum number of connections with the longest settings. */
const defaultBytesMax = 16 * 1024 * 1024;
const fieldsNamedMax = 5;

interface UnreadableFile {
  /** After an I/O error, the content may be intact. */
  readonly kind: 'io' | 'invalid';
  /** Names the first invalid fields. */
  readonly problem: DisplayText;
  /** A sentence with the file's path and the problem. */
  readonly what: DisplayText;
}

/** The value is null if the file does not exist. */
export function readJson<Content>(
  file: string,
  schema: z.ZodType<Content>,
  bytesMax = defaultBytesMax,
): Result<Content | null, UnreadableFile> {
  const refuse = (kind: UnreadableFile['kind'], problem: DisplayText) =>
    fail({ kind, problem, what: serverMessages.unreadableFile({ file, problem }) });
  try {
    const parsed = schema.safeParse(restoreMessages(JSON.parse(readTextFile(regularFile(file), bytesMax))));
    if (parsed.success) return ok(parsed.data);
    return refuse('invalid', localizeProblem({ issues: parsed.error.issues.slice(0, fieldsNamedMax) }));
  } catch (failure) {
    const { code, syscall } = failure as NodeJS.ErrnoException;
    return code === 'ENOENT' || code === 'ENOTDIR'
      ? ok(null)
      : refuse(syscall === undefined ? 'invalid' : 'io', errorText(failure));
  }
}
