/** A small JSON file in Muster's home. It is read on every access because several processes share it. */
import { dirname } from 'node:path';
import { keepInvalidFile } from '#control/supervisor/file-warnings.ts';
import { makeFolder } from '#control/supervisor/make-folder.ts';
import { readJson, type StoredFile } from '#control/supervisor/read-json.ts';
import { writeJson } from '#control/supervisor/write-json.ts';
import { LocalizedError } from '#i18n/error.ts';

/** Methods throw on I/O errors, and for a file that a newer version wrote. */
export class JsonFile<Content extends object> {
  readonly #path: string;
  readonly #stored: StoredFile<Content>;

  /** The schema must provide a default for every field. */
  constructor(path: string, stored: StoredFile<Content>) {
    this.#path = path;
    this.#stored = stored;
  }

  /** An invalid file is renamed and kept, and the defaults apply. */
  read(): Content {
    const read = readJson(this.#path, this.#stored);
    if (read.ok) return read.value ?? this.#stored.schema.parse({});
    if (read.error.kind === 'io') throw new LocalizedError(read.error.what);
    keepInvalidFile(this.#path, read.error);
    return this.#stored.schema.parse({});
  }

  update(change: (content: Content) => Content): void {
    const changed = change(this.read());
    makeFolder(dirname(this.#path));
    writeJson(this.#path, this.#stored, changed);
  }
}
