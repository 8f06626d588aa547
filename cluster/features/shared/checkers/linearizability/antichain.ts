/** A set of configurations in which none dominates another. */
import { type Bits, type Configuration, isSubMultiset, isSubset } from './configuration.ts';

/** Bit masks of the slots with open reads and open updates. */
export interface OpenSlots {
  readonly reads: Bits;
  readonly updates: Bits;
}

export class Antichain {
  readonly #buckets = new Map<number, Configuration[]>();
  readonly #open: OpenSlots;
  #size = 0;

  constructor(open: OpenSlots) {
    this.#open = open;
  }

  get size(): number {
    return this.#size;
  }

  /** Adds the configuration unless it is dominated, and removes those that it dominates. */
  add(added: Configuration): boolean {
    const hash = this.#hashOf(added);
    const bucket = this.#buckets.get(hash);
    if (bucket === undefined) {
      this.#buckets.set(hash, [added]);
      this.#size += 1;
      return true;
    }
    let retained = 0;
    for (const existing of bucket) {
      const comparable = existing.state === added.state && this.#sameObligations(existing, added);
      if (comparable && this.#dominates(existing, added)) return false;
      if (!(comparable && this.#dominates(added, existing))) {
        bucket[retained] = existing;
        retained += 1;
      }
    }
    this.#size += retained + 1 - bucket.length;
    bucket.length = retained;
    bucket.push(added);
    return true;
  }

  *[Symbol.iterator](): Iterator<Configuration> {
    for (const bucket of this.#buckets.values()) yield* bucket;
  }

  /** The pending updates that are not covered and so must still take effect. */
  #obligation({ pending, covered }: Configuration, word: number): number {
    return (pending[word] as number) & ~(covered[word] as number) & (this.#open.updates[word] as number);
  }

  #hashOf(configuration: Configuration): number {
    let hash = Math.imul(configuration.state + 1, 0x9e3779b1);
    for (let word = 0; word < configuration.pending.length; word += 1) {
      hash = Math.imul(hash ^ this.#obligation(configuration, word), 0x85ebca6b);
      hash ^= hash >>> 15;
    }
    return hash;
  }

  #sameObligations(a: Configuration, b: Configuration): boolean {
    for (let word = 0; word < a.pending.length; word += 1)
      if (this.#obligation(a, word) !== this.#obligation(b, word)) return false;
    return true;
  }

  /** Given equal state and obligations: `a` has no extra pending reads and all of `b`'s choices. */
  #dominates(a: Configuration, b: Configuration): boolean {
    return (
      isSubset(a.pending, b.pending, this.#open.reads) &&
      isSubset(b.covered, a.covered, this.#open.updates) &&
      isSubMultiset(a.used, b.used)
    );
  }
}
