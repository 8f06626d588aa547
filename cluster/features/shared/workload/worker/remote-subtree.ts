/**
 * The workload's subtree on a cluster that Muster does not manage. Its root has a new, random name. Only znodes
 * that the workload created are read or deleted, so anything that others put there is left alone.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import type { LeftoverReason } from '#api/remote/game-day.ts';
import { parentPath, rootPath, stripSequenceNumber } from '#base/path.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { ClientResult, ZkClient } from '#client/client.ts';
import type { ZkFailure } from '#client/failure.ts';
import type { Acl } from '#engine/store/records.ts';
import type { RemoteAccess } from '#features/shared/workload/messages.ts';
import { LocalizedError } from '#i18n/error.ts';
import type { DisplayText } from '#i18n/message.ts';
import { gameDayMessages } from '#i18n/messages/game-day.en.ts';
import { readSubtree } from './final-state.ts';
import { gameDayAcl } from './game-day-acl.ts';
import type { Subtree } from './subtree.ts';

const createTimeoutMs = 15_000;
const retryMs = 200;
const deleteBatchSize = 200;
const transientCodes: ReadonlySet<string> = new Set(['connectionLoss', 'operationTimeout', 'sessionExpired']);

export class RemoteSubtree implements Subtree {
  readonly root: string;
  readonly acl: readonly Acl[];
  readonly #client: ZkClient;
  /** The root and the profile's parent znodes, parents first. */
  readonly #folders: readonly string[];
  /** Ancestors of the root that did not exist, with the zxid of their creation. */
  readonly #createdAncestors = new Map<string, number>();
  /** The number of creates that may have succeeded, by path without the sequence number. */
  readonly #creates = new Map<string, number>();
  #isRepairing = false;

  private constructor(
    client: ZkClient,
    { root, acl }: Pick<RemoteSubtree, 'root' | 'acl'>,
    folders: readonly string[],
  ) {
    this.#client = client;
    this.root = root;
    this.acl = acl;
    this.#folders = [root, ...folders.map((name) => `${root}/${name}`)];
  }

  /** Retries while the cluster is unavailable. Throws `LocalizedError`. */
  static async create(
    client: ZkClient,
    access: RemoteAccess,
    folders: readonly string[],
  ): Promise<RemoteSubtree> {
    const { root } = access;
    const deadlineMs = performance.now() + createTimeoutMs;
    const refusal = async (problem: DisplayText) => {
      await client.close();
      return new LocalizedError(gameDayMessages.createFailed({ path: root, problem }));
    };
    const parent = await retry(deadlineMs, () => readNearestAcl(client, parentPath(root)));
    if (!parent.ok) throw await refusal(parent.error.what);
    const acl = gameDayAcl(parent.value, access);
    if (acl === null) throw await refusal(gameDayMessages.protectedParent);
    const subtree = new RemoteSubtree(client, { root, acl }, folders);
    const created = await retry(deadlineMs, async () => {
      const failure = await subtree.#createFolders();
      return failure === null ? ok(null) : fail(failure);
    });
    if (created.ok) return subtree;
    await subtree.remove(client);
    throw await refusal(created.error.what);
  }

  has(path: string): boolean {
    return this.#folders.includes(path);
  }

  owns(path: string): boolean {
    return this.has(path) || (this.#creates.get(stripSequenceNumber(path)) ?? 0) > 0;
  }

  async track<Created extends ClientResult<unknown>>(
    path: string,
    create: Promise<Created>,
  ): Promise<Created> {
    const count = (change: number) => this.#creates.set(path, (this.#creates.get(path) ?? 0) + change);
    count(1);
    const result = await create;
    if (!result.ok && result.error.outcome === 'notDone') count(-1);
    return result;
  }

  async repair(): Promise<void> {
    if (this.#isRepairing) return;
    this.#isRepairing = true;
    // After a failure, the next create that finds no parent calls this again.
    await this.#createFolders();
    this.#isRepairing = false;
  }

  async remove(client: ZkClient): Promise<LeftoverReason | null> {
    const synced = await client.sync(rootPath);
    const found = synced.ok ? await readSubtree(client, this) : synced;
    if (!found.ok) return 'deleteFailed';
    const paths = found.value.map(({ path }) => path).reverse();
    const codes = new Set<string>();
    for (let index = 0; index < paths.length; index += deleteBatchSize) {
      const batch = paths.slice(index, index + deleteBatchSize);
      for (const result of await Promise.all(batch.map((path) => client.delete({ path }))))
        if (!result.ok && result.error.code !== 'noNode') codes.add(result.error.code);
    }
    if (codes.size > 0) return codes.size === 1 && codes.has('notEmpty') ? 'foreignZnodes' : 'deleteFailed';
    // An ancestor stays if someone else has changed it, replaced it or added a child.
    for (const [path, czxid] of [...this.#createdAncestors].reverse()) {
      const stat = await client.exists(path);
      if (stat.ok && stat.value?.czxid === czxid) await client.delete({ path, version: 0 });
    }
    return null;
  }

  async #createFolders(): Promise<ZkFailure | null> {
    const failure = await this.#createAncestor(parentPath(this.root));
    if (failure !== null) return failure;
    const results = await Promise.all(
      this.#folders.map((path) => this.#client.create({ path, acl: this.acl })),
    );
    return (
      results.flatMap((result) => (result.ok || result.error.code === 'nodeExists' ? [] : result.error))[0] ??
      null
    );
  }

  async #createAncestor(path: string): Promise<ZkFailure | null> {
    if (path === rootPath) return null;
    const existing = await this.#client.exists(path);
    // ZooKeeper 3.9 denies `exists` without read permission, which shows that the znode exists.
    if (!existing.ok) return existing.error.code === 'noAuth' ? null : existing.error;
    if (existing.value !== null) return null;
    const failure = await this.#createAncestor(parentPath(path));
    if (failure !== null) return failure;
    const created = await this.#client.create({ path, acl: this.acl });
    if (created.ok) this.#createdAncestors.set(path, created.zxid ?? 0);
    return created.ok || created.error.code === 'nodeExists' ? null : created.error;
  }
}

/** The ACL of `path`, or of its nearest ancestor that exists. Null if the server hides it. */
async function readNearestAcl(
  client: ZkClient,
  path: string,
): Promise<Result<readonly Acl[] | null, ZkFailure>> {
  const read = await client.getAcl(path);
  if (read.ok) return ok(read.value.acl);
  if (read.error.code === 'noAuth') return ok(null);
  return read.error.code === 'noNode' && path !== rootPath ? readNearestAcl(client, parentPath(path)) : read;
}

async function retry<Value>(deadlineMs: number, attempt: () => Promise<Result<Value, ZkFailure>>) {
  for (; ; await sleep(retryMs)) {
    const result = await attempt();
    if (result.ok || !transientCodes.has(result.error.code) || performance.now() > deadlineMs) return result;
  }
}
