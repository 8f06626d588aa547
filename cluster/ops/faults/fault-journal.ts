/**
 * The record of what was injected, in the folder `faults` of the data folder: on disk before anything is
 * struck, so that whoever starts the ensemble after a killed supervisor can undo what that left. The folder is
 * gone when nothing is active any more.
 */
import { existsSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { z } from 'zod';
import type { ApiError } from '../../api/errors.ts';
import { assert } from '../../base/assert.ts';
import { restoreMessages } from '../../base/i18n/envelope.ts';
import { errorText } from '../../base/i18n/error.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import { faultsMessages } from '../../base/i18n/messages/faults.en.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import { archivePath } from '../../supervisor/data-folder.ts';
import { folderUnusable, notRecorded } from '../../supervisor/failures.ts';
import { makeFolder } from '../../supervisor/make-folder.ts';
import { writeJson } from '../../supervisor/write-json.ts';
import { type FaultEntry, faultEntry } from './fault-entry.ts';

/** Healed faults that are remembered. */
const healedKeptMax = 500;
const fileName = 'faults.json';
const bookFile = z.object({ format: z.literal(1), entries: z.array(faultEntry) });

export class FaultJournal {
  readonly #dataFolder: string;
  readonly #folder: string;
  /** Oldest first. */
  readonly #entries = new Map<string, FaultEntry>();
  /** In the order of their healing: whoever has just healed an old one still reads its entry. */
  readonly #healed = new Set<string>();
  #last = 0;
  /** What is on disk says more than is left. */
  #isBehind = false;

  constructor(dataFolder: string) {
    this.#dataFolder = dataFolder;
    this.#folder = join(dataFolder, 'faults');
  }

  get all(): readonly FaultEntry[] {
    return [...this.#entries.values()];
  }

  /** Those that are not healed. */
  get open(): readonly FaultEntry[] {
    return this.all.filter(({ record }) => record.state !== 'healed');
  }

  get(id: string): FaultEntry | null {
    return this.#entries.get(id) ?? null;
  }

  nextId(): string {
    this.#last += 1;
    return `f${this.#last}`;
  }

  /** Where something is kept for a member while a fault is active: `members/N/…` as in a data folder. */
  folderOf(id: string): string {
    return join(this.#folder, id);
  }

  /** Whether anything at all is kept. */
  get isEmpty(): boolean {
    return !existsSync(this.#folder);
  }

  /** Puts on record what is about to be done. When that fails, the old entry stays in force. */
  keep(entry: FaultEntry): Result<null, ApiError> {
    const { id } = entry.record;
    const before = this.#entries.get(id);
    this.#entries.set(id, entry);
    const written = this.#write();
    if (written.ok) this.#remember(entry);
    else if (before === undefined) this.#entries.delete(id);
    else this.#entries.set(id, before);
    return written;
  }

  /**
   * Puts on record what is so already, such as that something is undone: it holds while it cannot be written, too,
   * on a full disk say. After a crash it would be undone once more, which does no harm.
   */
  hold(entry: FaultEntry): void {
    this.#entries.set(entry.record.id, entry);
    this.#isBehind = true;
    this.catchUp();
    this.#remember(entry);
  }

  /** Writes what could not be written before. */
  catchUp(): void {
    if (this.#isBehind) this.#isBehind = !this.#write().ok;
  }

  /** Changes what nobody needs after a crash. */
  note(id: string, changed: Partial<FaultEntry['record']>): void {
    const entry = this.#entries.get(id);
    assert(entry !== undefined, 'a fault that is not on record', { id });
    this.#entries.set(id, { ...entry, record: { ...entry.record, ...changed } });
  }

  /** Reads what an earlier supervisor left. When that cannot be read, it is moved to the archive, and the failure says so. */
  load(): Result<null, DisplayText> {
    if (this.isEmpty) return ok(null);
    const read = this.#read();
    if (!read.ok) return fail(this.#setAside(read.error));
    for (const entry of read.value) this.#entries.set(entry.record.id, entry);
    this.#last = Math.max(0, ...this.all.map(({ record }) => Number(record.id.slice(1))));
    return ok(null);
  }

  #read(): Result<readonly FaultEntry[], DisplayText> {
    try {
      const text = readFileSync(join(this.#folder, fileName), 'utf8');
      const parsed = bookFile.safeParse(restoreMessages(JSON.parse(text)));
      return parsed.success ? ok(parsed.data.entries) : fail(z.prettifyError(parsed.error));
    } catch (failure) {
      return fail(errorText(failure));
    }
  }

  /** Files of members may be kept in it. */
  #setAside(problem: DisplayText): DisplayText {
    const archive = archivePath('faults', Date.now());
    try {
      makeFolder(dirname(join(this.#dataFolder, archive)));
      renameSync(this.#folder, join(this.#dataFolder, archive));
    } catch (failure) {
      return faultsMessages.cannotReadNor({ this: this.#folder, problem, failure: errorText(failure) });
    }
    return faultsMessages.whatBrokenBefore({ archive, problem });
  }

  #write(): Result<null, ApiError> {
    const entries = this.open;
    try {
      if (entries.length === 0) {
        rmSync(this.#folder, { recursive: true, force: true });
        return ok(null);
      }
      makeFolder(this.#folder);
      writeJson(join(this.#folder, fileName), { format: 1, entries });
      const kept = new Set([fileName, ...entries.map(({ record }) => record.id)]);
      for (const name of readdirSync(this.#folder))
        if (!kept.has(name)) rmSync(join(this.#folder, name), { recursive: true, force: true });
      return ok(null);
    } catch (failure) {
      return fail(notRecorded(folderUnusable(this.#folder, errorText(failure))));
    }
  }

  /** One that is healed takes the place of the one that was healed first. */
  #remember({ record: { id, state } }: FaultEntry): void {
    if (state === 'healed') this.#healed.add(id);
    const [first] = this.#healed;
    if (first === undefined || this.#healed.size <= healedKeptMax) return;
    this.#healed.delete(first);
    this.#entries.delete(first);
  }
}
