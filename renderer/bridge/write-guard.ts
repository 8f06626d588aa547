/** Asks the operator to confirm writes on protected connections. Concurrent writes share one prompt. */

import type { CommandName } from '../../cluster/api/commands.ts';
import { isWriteCommand } from '../../cluster/api/commands.ts';
import type { Store } from '../store/store.ts';

/** How long a remembered approval lasts. */
const trustedMs = 5 * 60_000;

export class WriteGuard {
  readonly #store: Store;
  readonly #now: () => number;
  #waiting: ((yes: boolean) => void)[] = [];
  #trustedUntilMs = 0;

  constructor(store: Store, now: () => number) {
    this.#store = store;
    this.#now = now;
  }

  /** Returns true synchronously if no confirmation is needed. */
  approve(command: CommandName, input: unknown): true | Promise<boolean> {
    const isAsked = this.#store.getState().foreign?.protection === 'confirm' && isWriteCommand(command);
    if (!isAsked || this.#now() < this.#trustedUntilMs) return true;
    return new Promise((settle) => {
      this.#waiting.push(settle);
      this.#store.dispatch({ kind: 'write.queued', write: { command, path: pathIn(input) } });
    });
  }

  answer(yes: boolean, { lasts }: { readonly lasts: boolean }): void {
    if (yes && lasts) this.#trustedUntilMs = this.#now() + trustedMs;
    const waiting = this.#waiting;
    this.#waiting = [];
    this.#store.dispatch({ kind: 'writes.resolved' });
    for (const settle of waiting) settle(yes);
  }
}

function pathIn(input: unknown): string {
  const { path, paths } = input as { readonly path?: string; readonly paths?: readonly string[] };
  return path ?? paths?.[0] ?? '/';
}
