/**
 * Remembers the imports and restores of a local ensemble, which has no undo files. A repetition can then leave out the
 * znodes that clients have deleted since.
 */

import { join } from 'node:path';
import { z } from 'zod';
import type { ApiError } from '#api/errors.ts';
import { isWithin } from '#base/path.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { readJson } from '#control/supervisor/read-json.ts';
import { writeJson } from '#control/supervisor/write-json.ts';
import { errorText } from '#i18n/error.ts';
import { backupErrors } from '#i18n/messages/backup.en.ts';
import { importRecordsKind } from '#migrations/data-folder.ts';

const recordsMax = 100;
/** Further deletions count as those of clients. */
const deletionsMax = 1_000;

const importRecord = z.object({
  /** The fingerprint of the file. */
  source: z.string(),
  path: z.string(),
  /** The last transaction before the first run. */
  zxid: z.number(),
  isComplete: z.boolean(),
  /** The subtrees in which Muster has deleted znodes since the last complete run. */
  deletedByMuster: z.array(z.string()),
});
export type ImportRecord = z.infer<typeof importRecord>;

export const importsLocation = z.object({ dataFolder: z.string(), cluster: z.string() });
const importsFile = {
  ...importRecordsKind,
  schema: z.object({ cluster: z.string(), imports: z.array(importRecord) }),
};

type Subject = Pick<ImportRecord, 'source' | 'path'>;

/** The supervisor and its jobs both use the file, so every call reads it again. */
export class ImportRecords {
  readonly #file: string;
  readonly #cluster: string;

  constructor({ dataFolder, cluster }: z.infer<typeof importsLocation>) {
    this.#file = join(dataFolder, 'imports.json');
    this.#cluster = cluster;
  }

  find(subject: Subject): Result<ImportRecord | undefined, ApiError> {
    const read = this.#read();
    return read.ok ? ok(read.value.find((record) => isSame(record, subject))) : read;
  }

  save(record: ImportRecord): Result<null, ApiError> {
    return this.#update((all) =>
      [...all.filter((other) => !isSame(other, record)), record].slice(-recordsMax),
    );
  }

  /** Call this when Muster deletes znodes in these subtrees, so that a repeated import creates them again. */
  noteDeletion(roots: readonly string[]): Result<null, ApiError> {
    // An unreadable file prevents only imports, which report it.
    if (!this.#read().ok) return ok(null);
    return this.#update((all) =>
      all.flatMap((record) => {
        if (roots.some((root) => isWithin(record.path, root))) return [];
        const below = roots.filter((root) => isWithin(root, record.path));
        return {
          ...record,
          deletedByMuster: [...new Set([...record.deletedByMuster, ...below])].slice(0, deletionsMax),
        };
      }),
    );
  }

  /** The records of an ensemble that was reset do not apply. */
  #read(): Result<readonly ImportRecord[], ApiError> {
    const read = readJson(this.#file, importsFile);
    if (!read.ok)
      return fail(backupErrors.importsUnusable({ file: this.#file, problem: read.error.problem }));
    return ok(read.value?.cluster === this.#cluster ? read.value.imports : []);
  }

  #update(change: (records: readonly ImportRecord[]) => readonly ImportRecord[]): Result<null, ApiError> {
    const read = this.#read();
    if (!read.ok) return read;
    const imports = change(read.value);
    if (JSON.stringify(imports) === JSON.stringify(read.value)) return ok(null);
    try {
      writeJson(this.#file, importsFile, { cluster: this.#cluster, imports });
      return ok(null);
    } catch (failure) {
      return fail(backupErrors.importsUnusable({ file: this.#file, problem: errorText(failure) }));
    }
  }
}

const isSame = (a: Subject, b: Subject): boolean => a.source === b.source && a.path === b.path;
