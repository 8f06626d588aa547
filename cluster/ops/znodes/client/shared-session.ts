/**
 * A reference-counted client session. It closes when idle, because it appears in session lists and counts
 * towards the per-address connection limit.
 */
import type { Stop } from '../../../base/scope.ts';
import type { ZkClient } from '../../../client/client.ts';

export class SharedSession {
  readonly #open: () => ZkClient;
  readonly #idleMs: number;
  #client: ZkClient | null = null;
  #holders = 0;
  #ended = false;
  #idle: NodeJS.Timeout | null = null;

  constructor(options: { readonly open: () => ZkClient; readonly idleMs: number }) {
    this.#open = options.open;
    this.#idleMs = options.idleMs;
  }

  get current(): ZkClient | null {
    return this.#client;
  }

  /** Opens the session on demand. Returns a closed client after shutdown. */
  get client(): ZkClient {
    this.#client ??= this.#open();
    if (this.#ended) void this.#client.close();
    return this.#client;
  }

  /** Keeps the session open until the returned function is called. */
  hold(): Stop {
    if (this.#idle !== null) clearTimeout(this.#idle);
    this.#idle = null;
    this.#holders += 1;
    let held = true;
    return () => {
      if (!held) return;
      held = false;
      this.#holders -= 1;
      if (this.#holders > 0 || this.#ended) return;
      this.#idle = setTimeout(() => void this.#rest(), this.#idleMs);
    };
  }

  async end(): Promise<void> {
    this.#ended = true;
    await this.#rest();
  }

  async #rest(): Promise<void> {
    if (this.#idle !== null) clearTimeout(this.#idle);
    const client = this.#client;
    this.#client = null;
    await client?.close();
  }
}
