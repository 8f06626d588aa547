/** A client that keeps many writes in flight, and remembers what each znode may hold from what it has seen. */
import { setTimeout as sleep } from 'node:timers/promises';
import { createZkClient, type ZkClient } from '#client/client.ts';
import { address } from '../sandbox.ts';

const paths = Array.from({ length: 40 }, (_, index) => `/pipelined-${index}`);

export class Pipeline {
  /** By path: the last acknowledged or read value, and those sent since. Null stands for an absent znode. */
  readonly #possible = new Map<string, (string | null)[]>();
  #count = 0;

  /** Sends creations, updates and deletions through one server, from before `fault` until after it. */
  async writeDuring(id: number, fault: () => unknown): Promise<void> {
    const client = createZkClient({ servers: `${address(id)}:2181`, requestTimeoutMs: 4_000 });
    const batch = () => Promise.all(paths.map((path) => this.#write(client, path)));
    await batch();
    await Promise.all([batch(), sleep(this.#count % 7).then(fault)]);
    await batch();
    await client.close();
  }

  async #write(client: ZkClient, path: string): Promise<void> {
    const before = this.#possible.get(path) ?? [null];
    const exists = before.at(-1) !== null;
    this.#count += 1;
    const value = exists && this.#count % 3 === 0 ? null : String(this.#count);
    const request = { path, data: Buffer.from(value ?? '') };
    this.#possible.set(path, [...before, value]);
    const response = await (value === null
      ? client.delete({ path })
      : client[exists ? 'setData' : 'create'](request));
    if (response.ok) this.#possible.set(path, [value]);
  }

  /** Returns the first znode that contradicts what the client has seen. From now on, each must keep its value. */
  async read(id: number): Promise<string | null> {
    if (this.#possible.size === 0) return null;
    const client = createZkClient({ servers: `${address(id)}:2181`, syncsOnConnect: true });
    try {
      for (const [path, possible] of this.#possible) {
        const znode = await client.getData(path);
        if (!znode.ok && znode.error.code !== 'noNode')
          throw new Error(`Server ${id} did not return ${path}`);
        const value = znode.ok ? Buffer.from(znode.value.data).toString() : null;
        if (!possible.includes(value))
          return `Server ${id} has ${value} at ${path}, not ${JSON.stringify(possible)}`;
        this.#possible.set(path, [value]);
      }
      return null;
    } finally {
      await client.close();
    }
  }
}
