/** A small, versioned JSON file in Muster's home. It is read on every access because several processes share it. */
import { dirname } from 'node:path';
import { z } from 'zod';
import { keepInvalidFile } from '#control/supervisor/file-warnings.ts';
import { makeFolder } from '#control/supervisor/make-folder.ts';
import { readJson } from '#control/supervisor/read-json.ts';
import { writeJson } from '#control/supervisor/write-json.ts';
import { LocalizedError } from '#i18n/error.ts';
import { serverMessages } from '#i18n/messages/server.en.ts';

const format = 1;
const newerFormat = z.object({ format: z.number().gt(format) });

/** Methods throw on I/O errors, and for a file that a newer version wrote. */
export class JsonFile<Content extends object> {
  readonly #path: string;
  readonly #schema: z.ZodType<Content>;

  /** `schema` must provide a default for every field. */
  constructor(path: string, schema: z.ZodType<Content>) {
    this.#path = path;
    this.#schema = schema;
  }

  /** An invalid file is renamed and kept, and the defaults apply. */
  read(): Content {
    const header = readJson(this.#path, newerFormat);
    if (header.ok && header.value !== null)
      throw new LocalizedError(
        serverMessages.unreadableFile({
          file: this.#path,
          problem: serverMessages.newerFormat(header.value),
        }),
      );
    const read = readJson(this.#path, this.#schema);
    if (read.ok) return read.value ?? this.#schema.parse({});
    if (read.error.kind === 'io') throw new LocalizedError(read.error.what);
    keepInvalidFile(this.#path, read.error.what);
    return this.#schema.parse({});
  }

  update(change: (content: Content) => Content): void {
    const changed = change(this.read());
    makeFolder(dirname(this.#path));
    writeJson(this.#path, { format, ...changed });
  }
}
