/** Caches the most recent large child list. After a change, all watchers of a znode request the same list. */
import type { RowNumber } from './znode-rows.ts';

/** Shorter lists are not worth caching. */
export const listedNamesMin = 64;

export class LastList {
  #of: RowNumber | null = null;
  #names: readonly string[] = [];

  find(parent: RowNumber): readonly string[] | null {
    return this.#of === parent ? this.#names : null;
  }

  keep(parent: RowNumber, names: readonly string[]): void {
    if (names.length < listedNamesMin) return;
    this.#of = parent;
    this.#names = names;
  }

  /** Call when a child of `parent` is added or removed. */
  changed(parent: RowNumber): void {
    if (this.#of !== parent) return;
    this.#of = null;
    this.#names = [];
  }
}
