/** Keeps the largest of any number of entries, in bounded memory. */

/** A result must fit into one console message, however long its paths are. */
const pathCharactersMax = 512 * 1024;

export class Ranking<Entry extends { readonly path: string }> {
  readonly #length: number;
  readonly #sizeOf: (entry: Entry) => number;
  #entries: Entry[] = [];
  /** The size of the largest entry that was dropped. */
  #droppedSize = -1;

  constructor(length: number, sizeOf: (entry: Entry) => number) {
    this.#length = length;
    this.#sizeOf = sizeOf;
  }

  add(entry: Entry): void {
    if (this.#sizeOf(entry) <= this.#droppedSize) return;
    if (this.#entries.push(entry) >= 2 * this.#length) this.#trim();
  }

  /** Largest first. Entries of the same size stay in the order in which they were added. */
  get entries(): Entry[] {
    this.#trim();
    return this.#entries;
  }

  #trim(): void {
    this.#entries.sort((a, b) => this.#sizeOf(b) - this.#sizeOf(a));
    let characters = 0;
    for (const [index, entry] of this.#entries.entries()) {
      if (index === this.#length || characters > pathCharactersMax) {
        this.#droppedSize = this.#sizeOf(entry);
        this.#entries = this.#entries.slice(0, index);
        return;
      }
      characters += entry.path.length;
    }
  }
}
