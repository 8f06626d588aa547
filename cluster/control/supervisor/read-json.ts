/** Reads a stored JSON file in any supported format, and distinguishes a missing file from one that cannot be used. */
import { readFileSync } from 'node:fs';
import type { z } from 'zod';
import { localizeProblem } from '#api/validation.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { restoreMessages } from '#i18n/envelope.ts';
import { errorText } from '#i18n/error.ts';
import type { DisplayText } from '#i18n/message.ts';
import { serverMessages } from '#i18n/messages/server.en.ts';
import { migrate, type StoredKind, type UnsupportedFormat } from '#migrations/migrate.ts';

const fieldsNamedMax = 5;

/** A kind of file, with the schema of its current format. */
export interface StoredFile<Content> extends StoredKind {
  readonly schema: z.ZodType<Content>;
}

export interface UnreadableFile {
  /** After an I/O error, the content may be intact. A file of a newer format must be left as it is. */
  readonly kind: 'io' | 'invalid' | UnsupportedFormat['kind'];
  /** Names the first invalid fields. */
  readonly problem: DisplayText;
  /** A sentence with the file's path and the problem. */
  readonly what: DisplayText;
}

/** The value is null if the file does not exist. */
export function readJson<Content>(
  file: string,
  stored: StoredFile<Content>,
  // trim() also removes a byte order mark.
  readText = () => readFileSync(file, 'utf8').trim(),
): Result<Content | null, UnreadableFile> {
  const refuse = (kind: UnreadableFile['kind'], problem: DisplayText) =>
    fail({ kind, problem, what: serverMessages.unreadableFile({ file, problem }) });
  try {
    const migrated = migrate(stored, restoreMessages(JSON.parse(readText())));
    if (!migrated.ok) return refuse(migrated.error.kind, migrated.error.problem);
    const parsed = stored.schema.safeParse(migrated.value);
    if (parsed.success) return ok(parsed.data);
    return refuse('invalid', localizeProblem({ issues: parsed.error.issues.slice(0, fieldsNamedMax) }));
  } catch (failure) {
    const { code, syscall } = failure as NodeJS.ErrnoException;
    return code === 'ENOENT' || code === 'ENOTDIR'
      ? ok(null)
      : refuse(syscall === undefined ? 'invalid' : 'io', errorText(failure));
  }
}
