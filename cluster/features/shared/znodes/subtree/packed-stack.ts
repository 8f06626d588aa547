/** A stack of small JSON records, compressed so that two million of them take megabytes outside the heap. */
import { constants, deflateRawSync, inflateRawSync } from 'node:zlib';

const recordsPerChunk = 1_000;

export class PackedStack<Item> {
  readonly #chunks: Uint8Array[] = [];
  #newest: Item[] = [];

  get length(): number {
    return this.#chunks.length * recordsPerChunk + this.#newest.length;
  }

  push(item: Item): void {
    if (this.#newest.push(item) < recordsPerChunk) return;
    const packed = deflateRawSync(JSON.stringify(this.#newest), { level: constants.Z_BEST_SPEED });
    // The result is a view of a larger buffer.
    this.#chunks.push(new Uint8Array(packed));
    this.#newest = [];
  }

  /** The last record first. */
  *[Symbol.iterator](): Generator<Item, void> {
    yield* this.#newest.toReversed();
    for (const chunk of this.#chunks.toReversed())
      yield* (JSON.parse(inflateRawSync(chunk).toString()) as Item[]).reverse();
  }
}
