/**
 * Brings stored content to the current format of its kind, before its schema applies. This happens in memory. A file
 * changes only at its next ordinary write, which is atomic, so a crash during a migration loses nothing.
 */
import { fail, ok, type Result } from '#base/result.ts';
import type { DisplayText } from '#i18n/message.ts';
import { serverMessages } from '#i18n/messages/server.en.ts';
import { isMapping } from './mapping.ts';

/** A pure function from one format to the next. It passes on what it does not recognize, for the schema to reject. */
export type Migration = (content: unknown) => unknown;

export interface StoredKind {
  /** The first format that can be read, which is also that of content without a number. The default is 1. */
  readonly firstFormat?: number;
  /** The field that has the number. The default is `format`. */
  readonly field?: 'version';
  /** Append a function for each new format, and never change a released one. */
  readonly migrations: readonly Migration[];
}

export interface UnsupportedFormat {
  readonly kind: 'olderFormat' | 'newerFormat';
  readonly problem: DisplayText;
}

export function currentFormat({ firstFormat = 1, migrations }: StoredKind): number {
  return firstFormat + migrations.length;
}

export function formatOf({ firstFormat = 1, field }: StoredKind, content: unknown): number {
  const format = isMapping(content) ? content[field ?? 'format'] : undefined;
  return typeof format === 'number' ? format : firstFormat;
}

/** The number comes first, so that a reader finds it at the start of the file. */
export function withFormat(kind: StoredKind, content: object): object {
  const number = { [kind.field ?? 'format']: currentFormat(kind) };
  return { ...number, ...content, ...number };
}

/** `format` is given for content whose number is stored elsewhere, such as in the header of its file. */
export function migrate(
  kind: StoredKind,
  content: unknown,
  format = formatOf(kind, content),
): Result<unknown, UnsupportedFormat> {
  const { firstFormat = 1, migrations } = kind;
  if (format > currentFormat(kind))
    return fail({ kind: 'newerFormat', problem: serverMessages.newerFormat({ format }) });
  if (format < firstFormat)
    return fail({ kind: 'olderFormat', problem: serverMessages.olderFormat({ format, firstFormat }) });
  if (format === currentFormat(kind)) return ok(content);
  const migrated = migrations.slice(format - firstFormat).reduce((older, next) => next(older), content);
  return ok(isMapping(migrated) ? { ...migrated, [kind.field ?? 'format']: currentFormat(kind) } : migrated);
}
