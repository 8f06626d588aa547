/**
 * The in-memory Raft log: a compacted prefix, packed applied entries, then an array of recent entries.
 * Searches rely on terms never decreasing. Every mutation also updates `members`.
 */
import { assert } from '../base/assert.ts';
import type { Entry } from '../base/entry.ts';
import { type LogIndex, logIndex, nextIndex, type Term } from '../base/ids.ts';
import type { Membership } from '../base/membership.ts';
import type { Members } from './members.ts';
import { runEntriesMax, SettledEntries } from './settled-entries.ts';

/** Applied entries left unpacked for slightly lagging followers. */
const recentEntries = 512;

/** The entry preceding the first retained entry. */
export interface LogBase {
  readonly index: LogIndex;
  readonly term: Term;
}

export class RaftLog {
  readonly members: Members;
  #base: LogBase;
  #settled = new SettledEntries();
  /** Index of the last packed entry, or of the base. */
  #settledUpTo: LogIndex;
  /** Entries after `#packedUpTo`. */
  #entries: Entry[] = [];
  /** First index appended in the current step, if any. */
  #writtenFrom: LogIndex | null = null;

  constructor(base: LogBase, members: Members) {
    this.#base = base;
    this.#settledUpTo = base.index;
    this.members = members;
  }

  get base(): LogBase {
    return this.#base;
  }

  get first(): LogIndex {
    return nextIndex(this.#base.index);
  }

  get last(): LogIndex {
    return logIndex(this.#settledUpTo + this.#entries.length);
  }

  get lastTerm(): Term {
    return this.#entries.at(-1)?.term ?? this.termAt(this.#settledUpTo) ?? this.#base.term;
  }

  /** Also works for the base. Returns null outside the log. */
  termAt(index: LogIndex): Term | null {
    if (index === this.#base.index) return this.#base.term;
    if (index > this.#settledUpTo) return this.#entries[index - this.#settledUpTo - 1]?.term ?? null;
    return index < this.#base.index ? null : this.#settled.termAt(index);
  }

  entryAt(index: LogIndex): Entry {
    const isRecent = index > this.#settledUpTo;
    const entry = isRecent ? this.#entries[index - this.#settledUpTo - 1] : this.#settled.at(index);
    assert(entry !== undefined && entry !== null && index > this.#base.index, 'no such entry', {
      index,
      first: this.first,
      last: this.last,
    });
    return entry;
  }

  /** Both limits are inclusive and clamped to the log. */
  slice(from: LogIndex, upTo: LogIndex): readonly Entry[] {
    const start = Math.max(0, from - this.#settledUpTo - 1);
    const recent = this.#entries.slice(start, Math.max(start, upTo - this.#settledUpTo));
    if (from > this.#settledUpTo) return recent;
    const settled: Entry[] = [];
    const settledUpTo = Math.min(upTo, this.#settledUpTo);
    for (let index = Math.max(from, this.first); index <= settledUpTo; index += 1) {
      settled.push(this.entryAt(logIndex(index)));
    }
    return [...settled, ...recent];
  }

  append(entry: Entry): void {
    assert(entry.index === this.last + 1, 'gap in the log', { index: entry.index, last: this.last });
    assert(entry.term >= this.lastTerm, 'entry terms decrease', { index: entry.index, term: entry.term });
    this.#entries.push(entry);
    this.#writtenFrom ??= entry.index;
    if (entry.kind === 'membership') this.members.enact(entry);
  }

  /** Removes `from` and everything after it. The caller appends replacements in the same step. */
  truncateFrom(from: LogIndex): void {
    assert(from > this.#settledUpTo, 'cannot truncate applied entries', { from });
    this.#entries.length = from - this.#settledUpTo - 1;
    if (this.#writtenFrom !== null && this.#writtenFrom >= from) this.#writtenFrom = null;
    this.members.truncateFrom(from);
  }

  /** Packs all but the most recent applied entries to save memory. */
  settle(applied: LogIndex): void {
    const settling = applied - this.#settledUpTo - recentEntries;
    if (settling < runEntriesMax) return;
    let count = 0;
    while (settling - count >= runEntriesMax) {
      count += this.#settled.add(this.#entries.slice(count, count + runEntriesMax));
    }
    this.#entries = this.#entries.slice(count);
    this.#settledUpTo = logIndex(this.#settledUpTo + count);
  }

  /** Discards the entries before `from`. A snapshot must cover them. */
  compactTo(from: LogIndex): void {
    const base = logIndex(from - 1);
    if (base <= this.#base.index) return;
    const { term } = this.entryAt(base);
    this.#base = { index: base, term };
    this.#settled.compactTo(from);
    if (base > this.#settledUpTo) {
      this.#entries = this.#entries.slice(base - this.#settledUpTo);
      this.#settledUpTo = base;
    }
    this.members.compactTo(base);
  }

  /** Discards all entries and makes the snapshot the new base. */
  restartAfter(snapshot: LogBase & { readonly membership: Membership }): void {
    this.#base = { index: snapshot.index, term: snapshot.term };
    this.#settled = new SettledEntries();
    this.#settledUpTo = snapshot.index;
    this.#entries = [];
    this.#writtenFrom = null;
    this.members.replaceBy(snapshot);
  }

  /** Returns the entries appended since the last call, to be persisted as one batch. */
  takeWritten(): readonly Entry[] {
    const from = this.#writtenFrom;
    this.#writtenFrom = null;
    return from === null ? [] : this.slice(from, this.last);
  }

  /** Whether the candidate's log is at least as up-to-date as this one (§5.4.1). */
  isUpToDate(candidate: { readonly lastIndex: LogIndex; readonly lastTerm: Term }): boolean {
    if (candidate.lastTerm !== this.lastTerm) return candidate.lastTerm > this.lastTerm;
    return candidate.lastIndex >= this.last;
  }

  /**
   * Finds the last entry at or before `index` whose term is at most `term`. A log that has `term` at `index`
   * cannot match beyond it. Returns null if that entry precedes the base.
   */
  lastPossibleMatch({ index, term }: { readonly index: LogIndex; readonly term: Term }): LogIndex | null {
    if (index < this.#base.index || this.#base.term > term) return null;
    let low = 0;
    let high = Math.min(index, this.last) - this.#base.index;
    while (low < high) {
      const middle = Math.ceil((low + high) / 2);
      if ((this.termAt(logIndex(this.#base.index + middle)) ?? this.#base.term) <= term) low = middle;
      else high = middle - 1;
    }
    return logIndex(this.#base.index + low);
  }

  /** Returns the first of `entries` that is missing from this log or has a different term. */
  firstDifference(entries: readonly Entry[]): Entry | null {
    for (const entry of entries) if (this.termAt(entry.index) !== entry.term) return entry;
    return null;
  }
}
