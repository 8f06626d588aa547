/**
 * The undo files of one cluster, in a folder that all clusters share. They hold production data, so only the owner
 * can read them, and the oldest are deleted. All methods throw system errors.
 */
import { randomBytes } from 'node:crypto';
import { accessSync, constants, existsSync, readdirSync, rmSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { UndoEntry, UndoList } from '../../../../api/tree/write-impact.ts';
import { MalformedInput } from '../../../../base/bytes.ts';
import { isSystemError } from '../../../../control/jobs/file-errors.ts';
import { readRange } from '../../../../engine/runtime/text-file.ts';
import { errorText } from '../../../../i18n/error.ts';
import { parseHeader } from './undo-format.ts';

export interface UndoLimits {
  /** An undo holds the saved values in memory. */
  readonly fileBytes: number;
  readonly filesPerCluster: number;
  readonly files: number;
  readonly totalBytes: number;
}

const defaultLimits: UndoLimits = {
  fileBytes: 512 * 2 ** 20,
  filesPerCluster: 20,
  files: 200,
  totalBytes: 2 * 2 ** 30,
};
/** The header has a path, which is far shorter in practice. */
const headerBytesMax = 64 * 1024;
const fileName = /^(\d{8}-\d{6}-[\da-f]{4})\.jsonl(\.draft)?$/;
/** A draft that is not written to for this long was left by a crash. */
const draftAgeMsMax = 3_600_000;

export class UndoFolder {
  readonly path: string;
  /** A file belongs to this cluster if it has one of these keys, so that a change of membership does not hide it. */
  readonly cluster: readonly string[];
  /** False if the user has switched undo files off. The existing ones can still be used. */
  readonly isEnabled: boolean;
  readonly limits: UndoLimits;

  constructor(options: Pick<UndoFolder, 'path' | 'cluster' | 'isEnabled'>, limits: Partial<UndoLimits> = {}) {
    this.path = options.path;
    this.cluster = options.cluster;
    this.isEnabled = options.isEnabled;
    this.limits = { ...defaultLimits, ...limits };
  }

  /** Creates nothing, because a preview calls it. */
  checkWritable(): void {
    let existing = this.path;
    while (!existsSync(existing) && dirname(existing) !== existing) existing = dirname(existing);
    readdirSync(existing);
    accessSync(existing, constants.W_OK);
  }

  newFile(savedAtMs: number): { readonly id: string; readonly file: string } {
    const time = new Date(savedAtMs).toISOString().slice(0, 19).replace(/[-:]/g, '').replace('T', '-');
    const id = `${time}-${randomBytes(2).toString('hex')}`;
    return { id, file: join(this.path, `${id}.jsonl`) };
  }

  list(): UndoList {
    const list: UndoList = { writes: [], unreadable: [] };
    for (const { id, file, sizeBytes, isDraft } of this.#files()) {
      if (isDraft) continue;
      try {
        const [line = ''] = readRange(file, 0, headerBytesMax).toString().split('\n', 1);
        const { cluster, operation, path, from, undoes, savedAtMs } = parseHeader(line);
        const entry: UndoEntry = { id, operation, path, from, undoes, savedAtMs, sizeBytes, file };
        if (cluster.some((key) => this.cluster.includes(key))) list.writes.push(entry);
      } catch (failure) {
        if (!(failure instanceof MalformedInput) && !isSystemError(failure)) throw failure;
        list.unreadable.push({ file, problem: errorText(failure) });
      }
    }
    list.writes.sort((a, b) => b.savedAtMs - a.savedAtMs);
    return list;
  }

  /** Applies the limits. `newest` is kept even if a wrong clock has made it look old. */
  prune(newest: string): void {
    const older = this.list().writes.filter(({ id }) => id !== newest);
    for (const { file } of older.slice(this.limits.filesPerCluster - 1)) rmSync(file, { force: true });
    let count = 0;
    let bytes = 0;
    const files = this.#files().sort((a, b) => Number(b.id === newest) - Number(a.id === newest));
    for (const { id, file, sizeBytes, isDraft, modifiedMs } of files) {
      count += 1;
      bytes += sizeBytes;
      const isSurplus = isDraft
        ? Date.now() - modifiedMs > draftAgeMsMax
        : id !== newest && (count > this.limits.files || bytes > this.limits.totalBytes);
      if (isSurplus) rmSync(file, { force: true });
    }
  }

  /** Of all clusters, newest first. */
  #files() {
    const files = (existsSync(this.path) ? readdirSync(this.path) : []).flatMap((name) => {
      const [, id, draft] = fileName.exec(name) ?? [];
      const file = join(this.path, name);
      // Another process may be pruning the folder.
      const stat = id === undefined ? undefined : statSync(file, { throwIfNoEntry: false });
      if (id === undefined || stat === undefined) return [];
      return [{ id, file, isDraft: draft !== undefined, sizeBytes: stat.size, modifiedMs: stat.mtimeMs }];
    });
    return files.sort((a, b) => b.modifiedMs - a.modifiedMs);
  }
}
