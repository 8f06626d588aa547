/** The service as one client feels it: each second a write that a quorum must confirm, and a linearizable read. */
import type { WorkloadSecond } from '../../../api/workload.ts';
import type { ZkClient } from '../../../client/client.ts';

export class Probe {
  readonly #client: ZkClient;
  readonly #path: string;
  #count = 0;
  #good = false;

  /** Begins the first second. `client` is its own, with a deadline of a second. */
  constructor(client: ZkClient, path: string) {
    this.#client = client;
    this.#path = path;
    this.next();
  }

  /** What came of the second that is over; the next one begins. */
  next(): WorkloadSecond['probe'] {
    const before = this.#good ? 'good' : 'bad';
    this.#good = false;
    this.#count += 1;
    void this.#look(this.#count);
    return before;
  }

  async #look(count: number): Promise<void> {
    const [written, synced, read] = await Promise.all([
      this.#client.setData({ path: this.#path, data: Uint8Array.from(Buffer.from(`{"probes":${count}}`)) }),
      this.#client.sync(this.#path),
      this.#client.getData(this.#path),
    ]);
    // Late answers are those of a second that was bad.
    if (count === this.#count) this.#good = written.ok && synced.ok && read.ok;
  }
}
