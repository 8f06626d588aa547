/** Passes an interruption on to the commands on the hosts, but not between the stop of a server and its start. */
import { setMaxListeners } from 'node:events';

export class DeferredInterruption {
  readonly #requested: AbortSignal;
  readonly #applied = new AbortController();
  /** Ends the running commands. */
  readonly signal: AbortSignal = this.#applied.signal;
  #isDeferred = false;

  constructor(requested: AbortSignal) {
    this.#requested = requested;
    setMaxListeners(0, this.signal);
    requested.addEventListener('abort', () => this.#apply(), { once: true });
    this.#apply();
  }

  get isDeferred(): boolean {
    return this.#isDeferred;
  }

  /** An interruption during `work` calls `onRequest`, and takes effect when `work` has ended. */
  async deferDuring<Value>(work: () => Promise<Value>, onRequest: () => void): Promise<Value> {
    this.#isDeferred = true;
    this.#requested.addEventListener('abort', onRequest);
    try {
      return await work();
    } finally {
      this.#requested.removeEventListener('abort', onRequest);
      this.#isDeferred = false;
      this.#apply();
    }
  }

  #apply(): void {
    if (this.#requested.aborted && !this.#isDeferred) this.#applied.abort();
  }
}
