/** Streams the undo file of one write to disk. After a failure, the writer ignores all lines, and `problem` says why. */
import { closeSync, fsync, rmSync, writeFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { isSystemError } from '#control/jobs/file-errors.ts';
import { renameDurably } from '#engine/runtime/durable-file.ts';
import { errorText } from '#i18n/error.ts';
import type { DisplayText } from '#i18n/message.ts';
import type { UndoFolder } from './undo-folder.ts';
import type { ParentState, UndoHeader, UndoLine, UndoRecord } from './undo-format.ts';

/** The buffer is small enough for its lines to be freed in the young generation of the heap. */
const charactersPerWrite = 128 * 1024;

export class UndoWriter {
  problem: DisplayText | null = null;
  readonly #folder: UndoFolder;
  readonly #isSingle: boolean;
  readonly #savedAtMs = Date.now();
  #opened: ReturnType<UndoFolder['openDraft']> | null = null;
  #text: string;
  #fileBytes = 0;
  #valueBytes = 0;
  #hasRecords = false;
  #isCommitted = false;
  #hasSent = false;

  constructor(
    folder: UndoFolder,
    {
      isSingle,
      ...subject
    }: Omit<UndoHeader, 'format' | 'version' | 'cluster' | 'savedAtMs'> & { readonly isSingle: boolean },
  ) {
    const [cluster, savedAtMs] = [[...folder.addresses], this.#savedAtMs];
    const header: UndoHeader = { format: 'muster-undo', version: 2, cluster, savedAtMs, ...subject };
    this.#folder = folder;
    this.#isSingle = isSingle;
    this.#text = `${JSON.stringify(header)}\n`;
  }

  save(record: UndoRecord): void {
    const { text, base64 } = record.old ?? {};
    this.#hasRecords = true;
    this.#valueBytes += Buffer.byteLength(text ?? '') + Buffer.byteLength(base64 ?? '', 'base64');
    this.problem ??= this.#folder.sizeProblem(this.#valueBytes);
    if (this.problem === null) this.#append(record);
  }

  /** Makes the records durable. Call this method before the writes that they describe. */
  async commit(): Promise<void> {
    if (!this.#hasRecords) return;
    this.#flush();
    const opened = this.#opened;
    if (this.problem !== null || opened === null) return;
    try {
      await promisify(fsync)(opened.descriptor);
      if (this.#isCommitted) return;
      const file = this.#folder.pathOf(opened.id, { isSingle: this.#isSingle, bytes: this.#fileBytes });
      renameDurably(opened.file, file);
      opened.file = file;
      this.#isCommitted = true;
    } catch (failure) {
      this.#fail(failure);
    }
  }

  /** Announces a transaction by the last znode that it creates, in case its response never arrives. */
  sending(path: string, parent?: ParentState): void {
    if (!this.#isCommitted) return;
    this.#append({ sending: path, parent });
    this.#flush();
  }

  /**
   * Records the znodes whose writes were applied, or may have been. Confirmed writes reach the file at once, so that it
   * tells a repetition after a crash which znodes have existed.
   */
  sent(paths: readonly string[], { isConfirmed = false } = {}): void {
    if (paths.length === 0 || !this.#isCommitted) return;
    this.#hasSent = true;
    this.#append({ sent: [...paths] });
    if (isConfirmed) this.#flush();
  }

  get hasSent(): boolean {
    return this.#hasSent;
  }

  /** If nothing was written, there is nothing to undo: the file is deleted, and the result is null. */
  close(zxid: number | null): { readonly id: string; readonly bytes: number } | null {
    if (this.#opened === null) return null;
    const { id, file, descriptor } = this.#opened;
    if (this.#hasSent) {
      this.#append({ end: true, zxid });
      this.#flush();
    }
    try {
      closeSync(descriptor);
      if (!this.#hasSent) rmSync(file, { force: true });
    } catch (failure) {
      this.#fail(failure);
    }
    return this.#hasSent ? { id, bytes: this.#fileBytes } : null;
  }

  #append(line: UndoLine): void {
    this.#text += `${JSON.stringify(line)}\n`;
    if (this.#text.length >= charactersPerWrite) this.#flush();
  }

  #flush(): void {
    const text = this.#text;
    this.#text = '';
    if (this.problem !== null) return;
    try {
      this.#opened ??= this.#folder.openDraft(this.#savedAtMs);
      writeFileSync(this.#opened.descriptor, text);
      this.#fileBytes += Buffer.byteLength(text);
    } catch (failure) {
      this.#fail(failure);
    }
  }

  #fail(failure: unknown): void {
    if (!isSystemError(failure)) throw failure;
    this.problem ??= errorText(failure);
  }
}
