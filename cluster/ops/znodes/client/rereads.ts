/** Refreshes watched znodes after the console changes an ACL, which triggers no ZooKeeper watch. */
import type { Stop } from '../../../base/scope.ts';

export class Rereads {
  readonly #byPath = new Map<string, Set<() => void>>();

  add(path: string, readAgain: () => void): Stop {
    const known = this.#byPath.get(path) ?? new Set();
    this.#byPath.set(path, known.add(readAgain));
    return () => {
      known.delete(readAgain);
      if (known.size === 0 && this.#byPath.get(path) === known) this.#byPath.delete(path);
    };
  }

  run(path: string): void {
    for (const readAgain of this.#byPath.get(path) ?? []) readAgain();
  }
}
