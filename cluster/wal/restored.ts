/**
 * Rebuilds the log from replayed frames. After a gap, entries are ignored until one connects to the newest
 * snapshot. That entry overwrites everything after it, so the missing data no longer matters.
 */
import { unreachable } from '../base/assert.ts';
import type { Entry } from '../base/entry.ts';
import type { DisplayText } from '../base/i18n/message.ts';
import { walMessages } from '../base/i18n/messages/wal.en.ts';
import { previousIndex, term } from '../base/ids.ts';
import type { Item, SegmentStart, StoredHardState } from './item.ts';
import { type LogPoint, origin } from './point.ts';

export interface FilePlace {
  readonly segment: number;
  readonly bytes: number;
}

/** Marks a segment without a predecessor. */
export const nowhere: FilePlace = { segment: 0, bytes: 0 };

export interface Content {
  readonly base: LogPoint;
  readonly entries: readonly Entry[];
  /** Where the next segment continues, or `noPredecessor` if all existing segments are obsolete. */
  readonly end: FilePlace;
}

export class RestoredContent {
  readonly #snapshot: LogPoint | null;
  hardState: StoredHardState = { version: 0, bytes: null };
  life = 0;
  #base: LogPoint = origin;
  /** False if the base entry was never read, so its term is unknown. */
  #baseIsKnown = true;
  #entries: Entry[] = [];
  #end: FilePlace = nowhere;
  #adrift = false;

  /** `snapshot` is the newest readable snapshot. */
  constructor(snapshot: LogPoint | null) {
    this.#snapshot = snapshot;
  }

  get isAdrift(): boolean {
    return this.#adrift;
  }

  begin(start: SegmentStart, follows: 'predecessor' | 'nothing'): void {
    this.life = Math.max(this.life, start.life);
    this.#takeHardState(start.hardState);
    if (follows === 'predecessor') return;
    this.#base = start.last;
    this.#baseIsKnown = true;
    this.#entries = [];
    this.#adrift = start.last.index > (this.#snapshot?.index ?? 0);
    if (!this.#adrift) return;
    this.#base = origin;
    this.#end = nowhere;
  }

  readUpTo(place: FilePlace): void {
    if (!this.#adrift) this.#end = place;
  }

  lose(): void {
    this.#adrift = true;
  }

  /** Returns an error message if the item is invalid at this position. */
  take(item: Item): DisplayText | null {
    switch (item.kind) {
      case 'start':
        return walMessages.unexpectedStartRecord;
      case 'hardState':
        this.#takeHardState(item.hardState);
        return null;
      case 'entry':
        return this.#takeEntry(item.entry);
      default:
        return unreachable(item);
    }
  }

  /** Returns the entries after the snapshot, plus earlier ones if their base is known. */
  finish(): Content {
    const held: Content = { base: this.#base, entries: this.#entries, end: this.#end };
    const snapshot = this.#snapshot;
    if (snapshot === null) return held;
    const covered = snapshot.index - this.#base.index;
    if (this.#termAt(covered) !== snapshot.term) return { base: snapshot, entries: [], end: nowhere };
    return this.#baseIsKnown ? held : { ...held, base: snapshot, entries: this.#entries.slice(covered) };
  }

  /** `distance` is relative to the base index. */
  #termAt(distance: number): number | undefined {
    if (distance !== 0) return this.#entries[distance - 1]?.term;
    return this.#baseIsKnown ? this.#base.term : this.#snapshot?.term;
  }

  #takeHardState(hardState: StoredHardState): void {
    if (hardState.version >= this.hardState.version) this.hardState = hardState;
  }

  /** An entry overwrites all entries from its index on, which is how a conflicting suffix is removed. */
  #takeEntry(entry: Entry): DisplayText | null {
    if (this.#adrift || entry.index <= this.#base.index) {
      if (this.#beginAt(entry)) this.#entries.push(entry);
      else if (!this.#adrift)
        return walMessages.entryOutOfOrder({ index: entry.index, previous: this.#base.index });
      return null;
    }
    const next = this.#base.index + 1 + this.#entries.length;
    if (entry.index > next) return walMessages.unexpectedEntry({ index: entry.index, expected: next });
    this.#entries.length = entry.index - this.#base.index - 1;
    this.#entries.push(entry);
    return null;
  }

  #beginAt({ index }: Entry): boolean {
    if (index < 1 || index > (this.#snapshot?.index ?? 0) + 1) return false;
    this.#adrift = false;
    this.#entries = [];
    this.#base = { index: previousIndex(index), term: term(0) };
    this.#baseIsKnown = index === 1;
    return true;
  }
}
