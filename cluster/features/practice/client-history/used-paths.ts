/** The subtrees in which applications have had a znode or a watch, so that a check of a mistyped path does not pass. */

import { sequenceOf } from '#base/lock-recipes.ts';
import { parentPath } from '#base/path.ts';

const pathsMax = 200_000;

export class UsedPaths {
  readonly #paths = new Set<string>();

  add(path: string): void {
    if (this.#paths.size >= pathsMax) return;
    // The znodes of a busy lock would soon reach the limit.
    const kept = sequenceOf(path) === null ? path : parentPath(path);
    for (let it = kept; !this.#paths.has(it); it = parentPath(it)) this.#paths.add(it);
  }

  /** Beyond the limit, any path may have been used. */
  mayHave(path: string): boolean {
    return (
      this.#paths.size >= pathsMax || this.#paths.has(sequenceOf(path) === null ? path : parentPath(path))
    );
  }
}
