/** Shares one watch among the subscribers of a path, because `removeWatches` removes all watches on it. */
import type { ChangesScope, ChangesWatch } from '../../../api/znode-changes.ts';
import { ok } from '../../../base/result.ts';
import type { Stop } from '../../../base/scope.ts';
import type { WatchListener } from '../../../server/ports.ts';
import type { Ask } from './ask-znodes.ts';
import { ChangeWatch } from './change-watch.ts';

interface Shared {
  readonly watch: ChangeWatch;
  readonly listeners: Set<WatchListener<ChangesWatch>>;
}

export class ChangeWatches {
  readonly #ask: Ask;
  readonly #shared = new Map<string, Shared>();

  constructor(ask: Ask) {
    this.#ask = ask;
  }

  /** The listener receives the retained changes first, then new ones. */
  add(scope: ChangesScope, listener: WatchListener<ChangesWatch>): Stop {
    const key = `${scope.below} ${scope.path}`;
    const shared = this.#shared.get(key) ?? this.#open(key, scope);
    shared.listeners.add(listener);
    if (shared.watch.isBegun) listener(ok(shared.watch.whole));
    return () => {
      if (!shared.listeners.delete(listener) || shared.listeners.size > 0) return;
      this.#shared.delete(key);
      shared.watch.stop();
    };
  }

  lookAgain(): void {
    for (const { watch } of this.#shared.values()) watch.lookAgain();
  }

  #open(key: string, scope: ChangesScope): Shared {
    const listeners: Shared['listeners'] = new Set();
    const listener: WatchListener<ChangesWatch> = (told) => {
      for (const one of listeners) one(told);
    };
    const shared = { watch: new ChangeWatch(scope, { ask: this.#ask, listener }), listeners };
    this.#shared.set(key, shared);
    return shared;
  }
}
