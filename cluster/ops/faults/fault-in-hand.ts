/** One fault while it is injected or undone: whatever undoing it takes is on record before it is done. */
import type { ApiError } from '../../api/errors.ts';
import { assert } from '../../base/assert.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import { faultsMessages } from '../../base/i18n/messages/faults.en.ts';
import type { Result } from '../../base/result.ts';
import { type MemberFolders, memberFolders } from '../../supervisor/data-folder.ts';
import type { FaultEntry, UndoStep } from './fault-entry.ts';
import type { FaultJournal } from './fault-journal.ts';

export class FaultInHand {
  readonly id: string;
  /** It is to be undone: whatever was not done yet is left. */
  isCalledOff = false;
  readonly #journal: FaultJournal;

  constructor(id: string, journal: FaultJournal) {
    this.id = id;
    this.#journal = journal;
  }

  get entry(): FaultEntry {
    const entry = this.#journal.get(this.id);
    assert(entry !== null, 'a fault that is not on record', { id: this.id });
    return entry;
  }

  get members(): readonly number[] {
    return this.entry.record.members;
  }

  /** Puts on record what must be done to undo what comes next. When that fails, it must not come. */
  owe(step: UndoStep): Result<null, ApiError> {
    return this.prepare({ owed: [...this.entry.owed, step] });
  }

  /** As `owe`, for more than a step. */
  prepare(changed: Partial<FaultEntry>): Result<null, ApiError> {
    return this.#journal.keep({ ...this.entry, ...changed });
  }

  /** What is so already: it holds, whether or not it can be written now. */
  update(changed: Partial<FaultEntry>): void {
    this.#journal.hold({ ...this.entry, ...changed });
  }

  /** That much is undone, or needs no undoing any more. */
  settle(...steps: readonly UndoStep[]): void {
    this.update({ owed: this.entry.owed.filter((other) => !steps.includes(other)) });
  }

  /** These members feel nothing of it any more. */
  mend(members: readonly number[]): void {
    this.update({ mended: [...new Set([...this.entry.mended, ...members])] });
  }

  /** Nothing is left of it. */
  close(): void {
    this.update({ record: { ...this.entry.record, state: 'healed', healedAtMs: Date.now() } });
  }

  /** It resists, and is tried again with every `heal`. */
  stick(reason: DisplayText): void {
    this.did(faultsMessages.couldNotUndone({ reason }));
    this.#journal.note(this.id, { state: 'stuck' });
  }

  /** What was really done, one line. */
  did(what: DisplayText, member: number | null = null): void {
    const line = { atMs: Date.now(), member, what };
    this.#journal.note(this.id, { done: [...this.entry.record.done, line] });
  }

  /** Of this fault's own, gone when it is healed; laid out as a data folder. */
  get folder(): string {
    return this.#journal.folderOf(this.id);
  }

  foldersOf(member: number): MemberFolders {
    return memberFolders(this.folder, member);
  }
}
