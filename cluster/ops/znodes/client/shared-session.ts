/**
 * One session for everybody, open only while somebody needs it: clients of the ensemble see it among
 * their own, in lists of sessions and in the number of connections that an address may have.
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

  /** `idleMs`: how long it stays open when nobody needs it. */
  constructor(options: { readonly open: () => ZkClient; readonly idleMs: number }) {
    this.#open = options.open;
    this.#idleMs = options.idleMs;
  }

  /** The open one, or null. */
  get current(): ZkClient | null {
    return this.#client;
  }

  /** Opened now, unless it is; whoever comes after the end finds it closed. */
  get client(): ZkClient {
    this.#client ??= this.#open();
    if (this.#ended) void this.#client.close();
    return this.#client;
  }

  /** Nobody closes it until what is returned is called. */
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

  /** For good. */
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
