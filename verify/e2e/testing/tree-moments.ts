/** A random workload whose client records the whole tree now and then, and the same tree as a history shows it. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { CommandInput, CommandName, CommandOutput } from '#api/commands.ts';
import type { ZnodeAcl, ZnodeStat } from '#api/tree/znode.ts';
import { childPathOf, systemPath } from '#base/path.ts';
import type { SeededRandom } from '#base/seeded-random.ts';
import { encodeUtf8 } from '#base/utf8.ts';
import { type ClientPromise, createPart, createZkClient, openAcl, type ZkClient } from '#client/client.ts';
import type { CreateMode } from '#engine/store/records.ts';
import type { TreeWrite } from '#engine/store/requests.ts';
import { encodeBytes, statView } from '#features/shared/znodes/client/znode-convert.ts';

export type Send = <Name extends CommandName>(
  name: Name,
  input: CommandInput<Name>,
) => Promise<CommandOutput<Name>>;

type FlatTree = Record<
  string,
  { readonly data: string; readonly stat: ZnodeStat; readonly acl: readonly ZnodeAcl[] }
>;

export interface Moment {
  readonly zxid: string;
  readonly timeMs: number;
  readonly tree: FlatTree;
}

const modes: readonly CreateMode[] = [
  'persistent',
  'persistent',
  'persistentSequential',
  'ephemeral',
  'ephemeralSequential',
  'container',
  { ttlMs: 300, isSequential: false },
];

export class RandomWriter {
  readonly moments: Moment[] = [];
  readonly #servers: string;
  readonly #random: SeededRandom;
  #clients: ZkClient[] = [];
  #paths: readonly string[] = [];

  constructor(servers: string, random: SeededRandom) {
    this.#servers = servers;
    this.#random = random;
  }

  /** Many writes fail, because they do not fit the tree. The log of Raft and Paxos has those too. */
  async write(count: number): Promise<void> {
    const random = this.#random;
    await this.#connect();
    await Promise.all(
      Array.from({ length: count }, () => {
        const client = random.pick(this.#clients);
        const write = this.#drawWrite();
        if (write.kind === 'setData' && random.chance(0.2))
          return client.setAcl({ path: write.path, acl: this.#drawAcl() });
        if (write.kind === 'create' && !random.chance(0.2))
          return client.create({ ...write, data: this.#drawData() });
        if (write.kind === 'delete' && !random.chance(0.2)) return client.delete(write);
        if (write.kind === 'setData') return client.setData({ path: write.path, data: this.#drawData() });
        return client.multi([write, this.#drawWrite(), this.#drawWrite()]);
      }),
    );
  }

  /** Gives a new session an ephemeral znode, and returns its id. */
  async openSession(): Promise<string> {
    const client = createZkClient({ servers: this.#servers, sessionTimeoutMs: 4_000 });
    this.#clients.push(client);
    const created = await required(client.createWithStat({ path: '/session-', mode: 'ephemeralSequential' }));
    return statView(created.stat).ephemeralOwner;
  }

  /** The servers delete znodes at any time, so the tree is read until no transaction has intervened. */
  async record(): Promise<void> {
    await this.#connect();
    const [client] = this.#clients as [ZkClient];
    const lastZxid = async () => (await required(client.sync('/')).then(() => client.exists('/'))).zxid;
    await required(
      client
        .create({ path: '/moment-', mode: 'ephemeralSequential' })
        .then(async (created) => (created.ok ? client.delete({ path: created.value }) : created)),
    );
    for (;;) {
      const zxid = await lastZxid();
      await sleep(2);
      const timeMs = Date.now();
      const tree = await readTree(client);
      await sleep(2);
      if (tree === null || zxid === null || zxid !== (await lastZxid())) continue;
      this.#paths = Object.keys(tree).filter((path) => path !== '/');
      this.moments.push({ zxid: String(zxid), timeMs, tree });
      return;
    }
  }

  async close(): Promise<void> {
    await Promise.all(this.#clients.splice(0).map((client) => client.close()));
  }

  /** Replaces the clients whose sessions have ended. */
  async #connect(): Promise<void> {
    for (const client of [...this.#clients])
      if (!(await client.sync('/')).ok) {
        this.#clients = this.#clients.filter((it) => it !== client);
        await client.close();
      }
    while (this.#clients.length < 2)
      this.#clients.push(createZkClient({ servers: this.#servers, sessionTimeoutMs: 30_000 }));
  }

  #drawWrite(): TreeWrite {
    const random = this.#random;
    const path = random.pick([...this.#paths, '/a']);
    const kind = random.pick(
      this.#paths.length > 60 ? ['setData', 'delete', 'delete'] : ['create', 'create', 'setData', 'delete'],
    );
    if (kind === 'delete') return { kind, path, version: -1 };
    if (kind === 'setData') return { kind, path, data: this.#drawData(), version: random.pick([-1, -1, 0]) };
    const name = random.pick(['a', 'b', 'c', '订单']);
    const parent = random.chance(0.2) ? '/' : path;
    return createPart({
      path: childPathOf(parent, name),
      data: this.#drawData(),
      mode: random.pick(modes),
      acl: this.#drawAcl(),
    });
  }

  #drawData(): Uint8Array {
    return encodeUtf8(String(this.#random.below(1_000_000)).repeat(this.#random.pick([0, 1, 1, 30, 600])));
  }

  #drawAcl(): readonly ZnodeAcl[] {
    const further = { scheme: 'ip', id: `10.0.0.${this.#random.below(4)}`, permissions: 1 };
    return this.#random.chance(0.7) ? openAcl : [...openAcl, further];
  }
}

async function required<Value>(request: ClientPromise<Value>): Promise<Value> {
  const response = await request;
  if (!response.ok) throw new Error(String(response.error.what));
  return response.value;
}

/** Null if a znode was deleted meanwhile. Each server maintains `/zookeeper` itself. */
async function readTree(client: ZkClient): Promise<FlatTree | null> {
  const tree: FlatTree = {};
  const paths = ['/'];
  for (const path of paths) {
    const [value, acl, names] = await Promise.all([
      client.getData(path),
      client.getAcl(path),
      client.getChildren(path),
    ]);
    if (!value.ok || !acl.ok || !names.ok) return null;
    tree[path] = {
      data: encodeBytes(value.value.data).base64,
      stat: statView(value.value.stat),
      acl: acl.value.acl,
    };
    paths.push(...names.value.map((name) => childPathOf(path, name)).filter((child) => child !== systemPath));
  }
  return tree;
}

/** Reads a moment with the commands that the console uses. */
export async function readMoment(send: Send, at: string): Promise<FlatTree> {
  const tree: FlatTree = {};
  const listing = {
    offset: 0,
    limit: 1_000,
    order: 'name',
    filter: '',
    filterAt: 'anywhere',
    around: null,
  } as const;
  const visit = async (path: string): Promise<void> => {
    const znode = await send('history.znode', { path, at });
    if (znode === null) throw new Error(`${path} is listed at ${at}, but cannot be read`);
    tree[path] = { data: znode.data.base64, stat: znode.stat, acl: znode.acl };
    if (znode.stat.numChildren === 0) return;
    const { children } = await send('history.children', { ...listing, path, at, against: 'now' });
    const paths = children.flatMap(({ name, difference }) =>
      difference?.isAbsent ? [] : childPathOf(path, name),
    );
    for (const child of paths) if (child !== systemPath) await visit(child);
  };
  await visit('/');
  return tree;
}
