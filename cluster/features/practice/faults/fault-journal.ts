/**
 * Write-ahead journal of injected faults, in `faults/` under the data folder. If the supervisor is killed,
 * the next one uses it to undo the remaining faults. The folder is deleted when all faults are healed.
 */

import { existsSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { z } from 'zod';
import type { ApiError } from '#api/errors.ts';
import { assert } from '#base/assert.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { archivePath } from '#control/supervisor/data-folder.ts';
import { recordSaveFailed } from '#control/supervisor/failures.ts';
import { makeFolder } from '#control/supervisor/make-folder.ts';
import { readJson } from '#control/supervisor/read-json.ts';
import { writeJson } from '#control/supervisor/write-json.ts';
import { errorText, LocalizedError } from '#i18n/error.ts';
import type { DisplayText } from '#i18n/message.ts';
import { faultsMessages } from '#i18n/messages/faults.en.ts';
import { supervisorErrors, supervisorMessages } from '#i18n/messages/supervisor.en.ts';
import { faultJournalKind } from '#migrations/data-folder.ts';
import { type FaultEntry, faultEntry } from './fault-entry.ts';

const healedEntriesMax = 500;
const fileName = 'faults.json';
const journalFile = { ...faultJournalKind, schema: z.object({ entries: z.array(faultEntry) }) };

export class FaultJournal {
  readonly #dataFolder: string;
  readonly #folder: string;
  /** Oldest first. */
  readonly #entries = new Map<string, FaultEntry>();
  /** Evicted in healing order, because the caller that has just healed an old fault still reads its entry. */
  readonly #healed = new Set<string>();
  #lastId = 0;
  #isDirty = false;
  /** Set if an unreadable journal was not archived. A write would delete the files in its folder. */
  #unarchived: DisplayText | null = null;

  constructor(dataFolder: string) {
    this.#dataFolder = dataFolder;
    this.#folder = join(dataFolder, 'faults');
  }

  get all(): readonly FaultEntry[] {
    return [...this.#entries.values()];
  }

  /** Active and stuck faults. */
  get open(): readonly FaultEntry[] {
    return this.all.filter(({ record }) => record.state !== 'healed');
  }

  get(id: string): FaultEntry | null {
    return this.#entries.get(id) ?? null;
  }

  nextId(): string {
    this.#lastId += 1;
    return `f${this.#lastId}`;
  }

  /** Scratch folder of a fault, containing `members/N/…` like a data folder. */
  folderOf(id: string): string {
    return join(this.#folder, id);
  }

  get isEmpty(): boolean {
    return !existsSync(this.#folder);
  }

  /** Persists an intended action. On failure, the previous entry is restored. */
  writeAhead(entry: FaultEntry): Result<null, ApiError> {
    const { id } = entry.record;
    const before = this.#entries.get(id);
    this.#entries.set(id, entry);
    const written = this.#write();
    if (written.ok) this.#trackHealed(entry);
    else if (before === undefined) this.#entries.delete(id);
    else this.#entries.set(id, before);
    return written;
  }

  /**
   * Records a completed action, in memory only if the write fails (on a full disk, for example). After a
   * crash an undo step may then run twice, which is safe.
   */
  update(entry: FaultEntry): void {
    this.#entries.set(entry.record.id, entry);
    this.#isDirty = true;
    this.flush();
    this.#trackHealed(entry);
  }

  /** Retries a failed write. */
  flush(): void {
    if (this.#isDirty) this.#isDirty = !this.#write().ok;
  }

  /** In-memory update for fields that crash recovery does not need. */
  annotate(id: string, changed: Partial<FaultEntry['record']>): void {
    const entry = this.#entries.get(id);
    assert(entry !== undefined, 'fault is missing from the journal', { id });
    this.#entries.set(id, { ...entry, record: { ...entry.record, ...changed } });
  }

  /**
   * Loads the previous supervisor's journal. An unreadable journal is archived and reported as an error. That of a newer
   * version stays in place, and prevents new faults.
   */
  load(): Result<null, DisplayText> {
    if (this.isEmpty) return ok(null);
    const read = readJson(join(this.#folder, fileName), journalFile);
    if (!read.ok && read.error.kind === 'newerFormat') {
      this.#unarchived = read.error.what;
      return fail(read.error.what);
    }
    if (!read.ok) return fail(this.#archive(read.error.problem));
    if (read.value === null) return fail(this.#archive(supervisorMessages.missingFile));
    for (const entry of read.value.entries) this.#entries.set(entry.record.id, entry);
    this.#lastId = Math.max(0, ...this.all.map(({ record }) => Number(record.id.slice(1))));
    return ok(null);
  }

  /** The folder may contain member files, so it must not be deleted. */
  #archive(problem: DisplayText): DisplayText {
    const archive = archivePath('faults', Date.now());
    try {
      makeFolder(dirname(join(this.#dataFolder, archive)));
      renameSync(this.#folder, join(this.#dataFolder, archive));
    } catch (failure) {
      this.#unarchived = faultsMessages.journalArchiveFailed({
        folder: this.#folder,
        problem,
        failure: errorText(failure),
      });
      return this.#unarchived;
    }
    return faultsMessages.journalArchived({ archive, problem });
  }

  #write(): Result<null, ApiError> {
    const entries = this.open;
    if (this.isEmpty) this.#unarchived = null;
    try {
      if (this.#unarchived !== null) throw new LocalizedError(this.#unarchived);
      if (entries.length === 0) {
        rmSync(this.#folder, { recursive: true, force: true });
        return ok(null);
      }
      makeFolder(this.#folder);
      writeJson(join(this.#folder, fileName), journalFile, { entries });
      const inUse = new Set([fileName, ...entries.map(({ record }) => record.id)]);
      for (const name of readdirSync(this.#folder))
        if (!inUse.has(name)) rmSync(join(this.#folder, name), { recursive: true, force: true });
      return ok(null);
    } catch (failure) {
      return fail(
        recordSaveFailed(
          supervisorErrors.folderUnusable({ folder: this.#folder, problem: errorText(failure) }),
        ),
      );
    }
  }

  #trackHealed({ record: { id, state } }: FaultEntry): void {
    if (state === 'healed') this.#healed.add(id);
    const [first] = this.#healed;
    if (first === undefined || this.#healed.size <= healedEntriesMax) return;
    this.#healed.delete(first);
    this.#entries.delete(first);
  }
}
