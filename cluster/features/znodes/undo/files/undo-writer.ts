/** Streams the undo file of one bulk write to disk. After a failure it ignores all lines, and `problem` says why. */
import { closeSync, fsync, openSync, rmSync, writeFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { isSystemError } from '../../../../control/jobs/file-errors.ts';
import { makeFolder } from '../../../../control/supervisor/make-folder.ts';
import { draftOf, renameDurably } from '../../../../engine/runtime/durable-file.ts';
import { errorText } from '../../../../i18n/error.ts';
import type { DisplayText } from '../../../../i18n/message.ts';
import { bulkWriteMessages } from '../../../../i18n/messages/bulk-write.en.ts';
import type { UndoFolder } from './undo-folder.ts';
import type { UndoHeader, UndoLine, UndoRecord } from './undo-format.ts';

/** Small enough for the lines to be freed in the young generation of the heap. */
const charactersPerWrite = 128 * 1024;

export const tooLargeProblem = ({ limits }: UndoFolder): DisplayText =>
  bulkWriteMessages.undoTooLarge({ mebibytes: limits.fileBytes / 2 ** 20 });

export class UndoWriter {
  problem: DisplayText | null = null;
  readonly #folder: UndoFolder;
  readonly #id: string;
  readonly #file: string;
  #descriptor: number | null = null;
  #text: string;
  /** Includes the room for the `sent` lines, so that they cannot exceed the limit after the first write. */
  #bytes = 0;
  #isCommitted = false;
  #hasSent = false;

  constructor(folder: UndoFolder, subject: Omit<UndoHeader, 'format' | 'version' | 'cluster' | 'savedAtMs'>) {
    const savedAtMs = Date.now();
    const { id, file } = folder.newFile(savedAtMs);
    const cluster = [...folder.cluster];
    const header: UndoHeader = { format: 'muster-undo', version: 1, cluster, savedAtMs, ...subject };
    this.#folder = folder;
    this.#id = id;
    this.#file = file;
    this.#text = `${JSON.stringify(header)}\n`;
  }

  save(record: UndoRecord): void {
    if (this.problem !== null) return;
    const line = JSON.stringify(record);
    this.#bytes += Buffer.byteLength(line) + Buffer.byteLength(record.path) + 8;
    if (this.#bytes > this.#folder.limits.fileBytes) this.problem = tooLargeProblem(this.#folder);
    else this.#append(line);
  }

  /** Makes the records durable. Call it before the writes that they describe. */
  async commit(): Promise<void> {
    if (this.#bytes === 0) return;
    this.#flush();
    if (this.problem !== null || this.#descriptor === null) return;
    try {
      await promisify(fsync)(this.#descriptor);
      if (!this.#isCommitted) renameDurably(draftOf(this.#file), this.#file);
      this.#isCommitted = true;
    } catch (failure) {
      this.#fail(failure);
    }
  }

  /** Records the znodes whose writes were applied, or may have been. */
  sent(paths: readonly string[]): void {
    if (paths.length === 0 || !this.#isCommitted) return;
    this.#hasSent = true;
    this.#append(JSON.stringify({ sent: [...paths] } satisfies UndoLine));
  }

  get hasSent(): boolean {
    return this.#hasSent;
  }

  /** Returns the id of the file. If nothing was written, there is nothing to undo, and the file is deleted. */
  close(zxid: number | null): string | undefined {
    if (this.#hasSent) {
      this.#append(JSON.stringify({ end: true, zxid } satisfies UndoLine));
      this.#flush();
    }
    try {
      if (this.#descriptor === null) return undefined;
      closeSync(this.#descriptor);
      if (this.#hasSent) this.#folder.prune(this.#id);
      else rmSync(this.#isCommitted ? this.#file : draftOf(this.#file), { force: true });
    } catch (failure) {
      this.#fail(failure);
    }
    return this.#hasSent ? this.#id : undefined;
  }

  #append(line: string): void {
    this.#text += `${line}\n`;
    if (this.#text.length >= charactersPerWrite) this.#flush();
  }

  #flush(): void {
    const text = this.#text;
    this.#text = '';
    if (this.problem !== null) return;
    try {
      if (this.#descriptor === null) makeFolder(this.#folder.path);
      this.#descriptor ??= openSync(draftOf(this.#file), 'wx', 0o600);
      writeFileSync(this.#descriptor, text);
    } catch (failure) {
      this.#fail(failure);
    }
  }

  #fail(failure: unknown): void {
    if (!isSystemError(failure)) throw failure;
    this.problem ??= errorText(failure);
  }
}
