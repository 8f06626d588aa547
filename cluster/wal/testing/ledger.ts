/** A model of the acknowledged writes, against which tests check a recovered log. */
import { assert } from '../../base/assert.ts';
import type { Entry } from '../../base/entry.ts';
import type { PersistBatch, RestoredLog } from '../../ports/consensus.ts';
import { textOf } from './directory.ts';

interface Held {
  /** Starts at index 1 and includes compacted entries. */
  readonly entries: readonly Entry[];
  readonly hardState: Uint8Array | null;
}

export class Ledger {
  #held: Held = { entries: [], hardState: null };
  /** The state after the write in flight, which must be recovered entirely or not at all. */
  #intended: Held | null = null;
  /** Includes entries that were later overwritten. */
  readonly #everHeld = new Set<string>();

  get held(): Held {
    return this.#held;
  }

  get entries(): readonly Entry[] {
    return this.#held.entries;
  }

  /** Call before appending. */
  intend({ entries, hardState }: PersistBatch): void {
    const held = this.#held;
    const from = entries[0]?.index ?? held.entries.length + 1;
    this.#intended = {
      hardState: hardState ?? held.hardState,
      entries: [...held.entries.slice(0, from - 1), ...entries],
    };
    for (const entry of entries) this.#everHeld.add(entryText(entry));
  }

  /** Call before installing a snapshot that covers `entries`. */
  intendSnapshot(entries: readonly Entry[]): void {
    this.#intended = { ...this.#held, entries };
    for (const entry of entries) this.#everHeld.add(entryText(entry));
  }

  /** Call once the pending write is durable. */
  acknowledge(): void {
    this.#held = this.#intended ?? this.#held;
    this.#intended = null;
  }

  get last(): { readonly index: number; readonly term: number } {
    return this.#held.entries.at(-1) ?? { index: 0, term: 0 };
  }

  /** Throws if acknowledged data is wrong, or is missing without a voting bound that covers it. */
  check(restored: RestoredLog, at = 'anywhere'): void {
    const { index, term } = this.last;
    const found = textOf(restored);
    assert(
      this.#allowed().some((held) => sameBytes(held.hardState, restored.hardState)),
      'a vote was lost',
      { at },
    );
    checkOrder(restored);
    const bound = restored.votingBound;
    if (bound === null) {
      const isOne = this.#allowed().some((held) => isHeld(held, restored));
      assert(isOne, 'entries are missing or wrong', { at, found });
      return;
    }
    for (const entry of restored.entries)
      assert(this.#everHeld.has(entryText(entry)), 'recovered an entry that was never written', { at, index: entry.index });
    if (bound.kind === 'unknown') return;
    const covers = bound.term === term ? bound.index >= index : bound.term > term;
    assert(covers, 'the voting bound is below the last acknowledged entry', {
      at,
      index: bound.index,
      term: bound.term,
    });
  }

  #allowed(): readonly Held[] {
    return this.#intended === null ? [this.#held] : [this.#held, this.#intended];
  }
}

function isHeld(held: Held, { base, entries, snapshot }: RestoredLog): boolean {
  const expected = held.entries.slice(base.index);
  const isSnapshot = snapshot === null || held.entries[snapshot.index - 1]?.term === snapshot.term;
  return (
    isSnapshot &&
    expected.length === entries.length &&
    expected.every((entry, at) => entryText(entry) === entryText(entries[at] ?? entry))
  );
}

/** Checks the ordering that `RestoredLog` guarantees. */
function checkOrder({ base, entries, snapshot }: RestoredLog): void {
  assert(base.index <= (snapshot?.index ?? 0), 'there is a gap between the snapshot and the log');
  assert((snapshot?.index ?? 0) <= base.index + entries.length, 'the snapshot is ahead of the log');
}

function entryText(entry: Entry): string {
  return textOf({ hardState: null, entries: [entry] });
}

function sameBytes(left: Uint8Array | null, right: Uint8Array | null): boolean {
  if (left === null || right === null) return left === right;
  return left.length === right.length && left.every((byte, at) => byte === right[at]);
}
