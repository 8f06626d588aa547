/**
 * Temporary files for browser uploads and downloads, transferred in chunks. Only files created by `open` are
 * accessible.
 */
import { randomBytes } from 'node:crypto';
import { appendFileSync, closeSync, openSync, readSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ApiError } from '../../api/errors.ts';
import { filePartBytesMax, uploadBytesMax } from '../../api/tree-browsing-commands.ts';
import { znodesMessages } from '../../base/i18n/messages/znodes.en.ts';
import { fail, type Result } from '../../base/result.ts';
import { makeFolder } from '../../supervisor/make-folder.ts';
import { onFiles } from '../backup/refusals.ts';

/** Files expire after this time without access. */
const keptMs = 3_600_000;
const filesMax = 32;

type Outcome<Value> = Promise<Result<Value, ApiError>>;

export class TravelFiles {
  readonly #folder: string;
  /** Last access time by path, least recent first. */
  readonly #touched = new Map<string, number>();

  constructor(dataFolder: string) {
    this.#folder = join(dataFolder, 'travelling');
  }

  /** `name` only makes the random file name recognizable. */
  open(name: string): Outcome<{ readonly file: string }> {
    this.#forget(Date.now() - keptMs);
    return onFiles(() => {
      makeFolder(this.#folder);
      const readable = name.replace(/[^\w.-]+/g, '-').slice(-60);
      const file = join(this.#folder, `${randomBytes(6).toString('hex')}-${readable}`);
      writeFileSync(file, '', { mode: 0o600 });
      this.#touched.set(file, Date.now());
      return { file };
    });
  }

  async write(file: string, part: { readonly at: number; readonly data: Uint8Array }): Outcome<null> {
    if (!this.#touch(file)) return fail(noSuchFile(file));
    if (part.at + part.data.length > uploadBytesMax) return fail(fileTooLarge());
    const size = await onFiles(() => statSync(file).size);
    if (!size.ok) return size;
    if (size.value !== part.at) return fail(wrongPlace(size.value, part.at));
    return onFiles(() => {
      appendFileSync(file, part.data);
      return null;
    });
  }

  async read(file: string, at: number): Outcome<{ readonly data: Uint8Array; readonly sizeBytes: number }> {
    if (!this.#touch(file)) return fail(noSuchFile(file));
    return onFiles(() => {
      const opened = openSync(file, 'r');
      try {
        const data = new Uint8Array(filePartBytesMax);
        const length = readSync(opened, data, 0, data.length, at);
        return { data: data.subarray(0, length), sizeBytes: statSync(file).size };
      } finally {
        closeSync(opened);
      }
    });
  }

  close(): void {
    this.#touched.clear();
    rmSync(this.#folder, { recursive: true, force: true });
  }

  #touch(file: string): boolean {
    if (!this.#touched.delete(file)) return false;
    this.#touched.set(file, Date.now());
    return true;
  }

  #forget(untilMs: number): void {
    for (const [file, touchedMs] of this.#touched) {
      if (touchedMs >= untilMs && this.#touched.size < filesMax) return;
      this.#touched.delete(file);
      rmSync(file, { force: true });
    }
  }
}

function noSuchFile(file: string): ApiError {
  return {
    code: 'refused',
    what: znodesMessages.unknownTransfer({ file }),
    meaning: znodesMessages.unknownTransferDetail,
    todo: znodesMessages.unknownTransferAdvice,
    facts: { reason: 'noSuchFile' },
  };
}

function fileTooLarge(): ApiError {
  const mebibytes = uploadBytesMax / 1024 / 1024;
  return {
    code: 'refused',
    what: znodesMessages.uploadTooLarge({ mebibytes }),
    meaning: '',
    todo: znodesMessages.uploadTooLargeAdvice,
    facts: { reason: 'fileTooLarge', mebibytes },
  };
}

function wrongPlace(expected: number, at: number): ApiError {
  return {
    code: 'refused',
    what: znodesMessages.wrongOffset({ offset: at, expected }),
    meaning: '',
    todo: znodesMessages.wrongOffsetAdvice,
    facts: { expected, at },
  };
}
