/** Reads znodes for probes through a dedicated session, with a `sync` before each path. */
import { childPathOf } from '#base/path.ts';
import { decodeUtf8 } from '#base/utf8.ts';
import { createZkClient, type ZkClient } from '#client/client.ts';
import { LocalizedError } from '#i18n/error.ts';
import { fingerprint } from './end-state/read-tree.ts';

/** Short, so that a failing ensemble does not delay the next poll. */
const readTimeoutMs = 1_000;
const sessionTimeoutMs = 4_000;
/** Consecutive failures before the client is recreated: a restore may have moved the zxid backwards. */
const failuresMax = 5;
/** Maximum number of znodes in one digest. */
const subtreeMax = 100_000;
const requestsAtOnceMax = 200;

/** The hash of each value by its path, without ephemeral znodes. It is empty if the root does not exist. */
export type Subtree = ReadonlyMap<string, string>;

/** Paths that could not be read are absent. */
export interface ReadZnodes {
  readonly values: ReadonlyMap<string, string | null>;
  readonly subtrees: ReadonlyMap<string, Subtree>;
}

export class ZnodeReader {
  readonly #connect: () => string;
  readonly #credential: string | null;
  #client: ZkClient | null = null;
  #failures = 0;
  #isClosed = false;

  constructor(options: { readonly connect: () => string; readonly credential: string | null }) {
    this.#connect = options.connect;
    this.#credential = options.credential;
  }

  async read(required: {
    readonly znodes: readonly string[];
    readonly subtrees: readonly string[];
  }): Promise<ReadZnodes> {
    const values = await this.#readEach(required.znodes, async (client, path) => {
      const data = await readData(client, path);
      return data === null ? null : decodeUtf8(data);
    });
    return { values, subtrees: await this.#readEach(required.subtrees, readSubtree) };
  }

  /** Also cancels a read in progress. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#client?.close();
  }

  async #readEach<Value>(
    paths: readonly string[],
    read: (client: ZkClient, path: string) => Promise<Value>,
  ): Promise<ReadonlyMap<string, Value>> {
    const values = new Map<string, Value>();
    for (const path of paths) {
      if (this.#isClosed) break;
      const client = this.#open();
      const synced = await client.sync(path);
      const value = synced.ok ? await read(client, path).catch(ignoreReadError) : undefined;
      if (value === undefined) await this.#recordFailure();
      else {
        values.set(path, value);
        this.#failures = 0;
      }
    }
    return values;
  }

  #open(): ZkClient {
    if (this.#client !== null) return this.#client;
    this.#client = createZkClient({
      role: 'console',
      servers: this.#connect(),
      sessionTimeoutMs,
      requestTimeoutMs: readTimeoutMs,
      onExpiry: 'renew',
    });
    // Without the login, the reads of protected znodes fail, and the client is replaced.
    if (this.#credential !== null)
      void this.#client.addAuth({ scheme: 'digest', credential: Buffer.from(this.#credential) });
    return this.#client;
  }

  async #recordFailure(): Promise<void> {
    this.#failures += 1;
    if (this.#failures < failuresMax) return;
    this.#failures = 0;
    const client = this.#client;
    this.#client = null;
    await client?.close();
  }
}

class ReadError extends LocalizedError {}

function ignoreReadError(failure: unknown): undefined {
  if (!(failure instanceof ReadError)) throw failure;
  return undefined;
}

async function readData(client: ZkClient, path: string): Promise<Uint8Array | null> {
  const read = await client.getData(path);
  if (read.ok) return read.value.data;
  if (read.error.code === 'noNode') return null;
  throw new ReadError(read.error.what);
}

async function readSubtree(client: ZkClient, root: string): Promise<Subtree> {
  const subtree = new Map<string, string>();
  const pending = [root];
  const visit = async (path: string) => {
    const read = await client.getData(path);
    const children = read.ok && read.value.stat.numChildren > 0 ? await client.getChildren(path) : null;
    for (const result of [read, children])
      if (result?.ok === false && result.error.code !== 'noNode') throw new ReadError(result.error.what);
    if (read.ok && read.value.stat.ephemeralOwner === 0) subtree.set(path, fingerprint(read.value.data));
    for (const name of children?.ok ? children.value : []) pending.push(childPathOf(path, name));
  };
  while (pending.length > 0 && subtree.size < subtreeMax)
    await Promise.all(pending.splice(-requestsAtOnceMax).map(visit));
  return subtree;
}
