/**
 * Copy-on-write traversal of a tree. Rows are scanned incrementally, and a znode that is about to change or
 * be removed is captured early, so the image shows the tree at its start. Parents precede their children.
 */
import { assert } from '../base/assert.ts';
import { ZnodeRow } from './znode.ts';
import type { ZnodeHeap } from './znode-heap.ts';
import { type RowNumber, wordAt } from './znode-rows.ts';

interface Begin {
  /** Greater than the generation of every znode in the tree. */
  readonly number: number;
  readonly keep: (znode: ZnodeRow) => void;
}

export class TreeImage {
  readonly #heap: ZnodeHeap;
  readonly #number: number;
  readonly #keep: (znode: ZnodeRow) => void;
  /** Number of znodes still to capture. */
  #missing: number;
  #next: RowNumber = 1;

  constructor(heap: ZnodeHeap, { number, keep }: Begin) {
    this.#heap = heap;
    this.#number = number;
    this.#missing = heap.count;
    this.#keep = keep;
  }

  get isComplete(): boolean {
    return this.#missing === 0;
  }

  /** Skips znodes that were already captured or were created after the image started. */
  keep(znode: ZnodeRow): void {
    if (znode.word(wordAt.imaged) === this.#number) return;
    const { parent } = znode;
    if (parent !== null) this.keep(parent);
    znode.setWord(wordAt.imaged, this.#number);
    this.#missing -= 1;
    this.#keep(znode);
  }

  /** Visits the next row. */
  step(): void {
    const row = this.#next;
    this.#next += 1;
    const { rows } = this.#heap;
    assert(row < rows.end, 'a znode was removed before the image captured it', { missing: this.#missing });
    if (rows.isInUse(row)) this.keep(new ZnodeRow(this.#heap, row));
  }
}
