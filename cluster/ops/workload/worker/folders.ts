/**
 * Creates the workload's private subtree. A marker znode names the owning process, so that a later workload
 * can delete the subtree if that process was killed.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import type { ZkClient } from '../../../client/client.ts';
import { isRunning, processStart } from '../../../supervisor/process-identity.ts';
import { deleteTree } from './delete-tree.ts';

const retryMs = 200;

const ownerName = 'run-by';
const owner = z.object({ pid: z.number(), start: z.string() });

export class Folders {
  /** For example, `/shop`. */
  readonly root: string;
  readonly #client: ZkClient;
  readonly #znodes: ReadonlyMap<string, Uint8Array>;
  #mending = false;

  private constructor(
    client: ZkClient,
    root: string,
    { names, mark }: { names: readonly string[]; mark: Uint8Array },
  ) {
    this.#client = client;
    this.root = root;
    const folders = [root, ...names.map((name) => `${root}/${name}`)];
    this.#znodes = new Map([
      ...folders.map((path) => [path, new Uint8Array(0)] as const),
      [`${root}/${ownerName}`, mark],
    ]);
  }

  /** Claims `/name`, or `/name-2` and so on if it is taken. Retries until the ensemble serves. */
  static async make(client: ZkClient, { name, folders }: FolderNames): Promise<Folders> {
    const { pid } = process;
    const mark = Uint8Array.from(Buffer.from(JSON.stringify({ pid, start: processStart(pid) ?? '' })));
    for (let number = 1; ; ) {
      const path = number === 1 ? `/${name}` : `/${name}-${number}`;
      const made = await client.create({ path, data: mark });
      const isOurs = made.ok || (made.error.code === 'nodeExists' && (await holds(client, path, mark)));
      if (isOurs) {
        const ours = new Folders(client, path, { names: folders, mark });
        while (!(await ours.#make())) await sleep(retryMs);
        return ours;
      }
      if (made.error.code !== 'nodeExists') await sleep(retryMs);
      else if (await isAbandoned(client, path)) await deleteTree(client, path);
      else number += 1;
    }
  }

  has(path: string): boolean {
    return this.#znodes.has(path);
  }

  /** Recreates parent znodes that were lost in a rollback. */
  async mend(): Promise<void> {
    if (this.#mending) return;
    this.#mending = true;
    await this.#make();
    this.#mending = false;
  }

  /** Removes the marker, so that later workloads leave the subtree for inspection. */
  async disown(): Promise<void> {
    await this.#client.delete({ path: `${this.root}/${ownerName}` });
  }

  async #make(): Promise<boolean> {
    // Pipelining is safe: parents come first, and a session's requests execute in order.
    const made = await Promise.all(
      [...this.#znodes].map(([path, data]) => this.#client.create({ path, data })),
    );
    return made.every((one) => one.ok || one.error.code === 'nodeExists');
  }
}

export interface FolderNames {
  readonly name: string;
  /** Paths relative to the workload's root, parents first. */
  readonly folders: readonly string[];
}

async function holds(client: ZkClient, path: string, data: Uint8Array): Promise<boolean> {
  const read = await client.getData(path);
  return read.ok && Buffer.compare(read.value.data, data) === 0;
}

async function isAbandoned(client: ZkClient, root: string): Promise<boolean> {
  const read = await client.getData(`${root}/${ownerName}`);
  if (!read.ok) return false;
  try {
    return !isRunning(owner.parse(JSON.parse(Buffer.from(read.value.data).toString('utf8'))));
  } catch {
    // An unrelated znode has the marker's name.
    return false;
  }
}
