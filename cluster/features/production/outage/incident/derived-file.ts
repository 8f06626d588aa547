/** The results that the next diagnosis or check writes again. */
import { readJson, type StoredFile } from '#control/supervisor/read-json.ts';
import { storedText } from '#control/supervisor/write-json.ts';
import { replaceFile } from '#engine/runtime/durable-file.ts';
import { LocalizedError } from '#i18n/error.ts';

/** Returns undefined if the file is missing or invalid. Throws on I/O errors, and for a file of a newer version. */
export function readDerived<Content>(file: string, stored: StoredFile<Content>): Content | undefined {
  const read = readJson(file, stored);
  if (read.ok) return read.value ?? undefined;
  if (read.error.kind === 'invalid') return undefined;
  throw new LocalizedError(read.error.what);
}

export function writeDerived<Content extends object>(
  file: string,
  stored: StoredFile<Content>,
  content: Content,
): void {
  replaceFile(file, storedText(stored, content));
}
