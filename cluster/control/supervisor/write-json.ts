/** Replaces a stored JSON file atomically and durably, in the current format of its kind. */
import { replaceFile } from '#engine/runtime/durable-file.ts';
import { attachMessageKeys } from '#i18n/envelope.ts';
import { type StoredKind, withFormat } from '#migrations/migrate.ts';

export const storedText = (kind: StoredKind, content: object, indent = 0): string =>
  JSON.stringify(attachMessageKeys(withFormat(kind, content)), null, indent);

/** Creates the file with mode 0600. Throws on I/O errors. */
export function writeJson(path: string, kind: StoredKind, content: object): void {
  replaceFile(path, `${storedText(kind, content, 2)}\n`);
}
