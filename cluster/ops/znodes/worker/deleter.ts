/** Deletes znodes in conditional batches and counts the outcomes. */
import type { Deletion, LeftAlone } from '../../../api/tree-work.ts';
import { parentPath } from '../../../base/path.ts';
import { encodeUtf8 } from '../../../base/utf8.ts';
import { createZkClient, type ZkClient } from '../../../client/client.ts';
import type { ZkFailure } from '../../../client/failure.ts';
import type { Stat } from '../../../zk/records.ts';
import type { OwnersClient } from '../../backup/worker/write-znodes.ts';
import type { TellProgress } from '../../jobs/jobs.ts';

/** Small batches avoid delaying other clients. */
const batchMax = 500;
const leftListedMax = 200;
const sessionTimeoutMs = 30_000;
const requestTimeoutMs = 60_000;

export interface Doomed {
  readonly path: string;
  /** The mzxid when the tree was read. */
  readonly mzxid: number;
}

export interface DeletionRule {
  /** Znodes modified after this zxid are kept. */
  readonly seen: number;
  readonly sparesEphemerals: boolean;
}

interface Condemned {
  readonly path: string;
  readonly version: number;
}

type Fate = 'deleted' | 'gone' | LeftAlone['why'];

export class Deleter {
  readonly #rule: DeletionRule;
  /** Znodes that cannot be deleted because a descendant is kept. */
  readonly #staying = new Set<string>();
  readonly #listed: LeftAlone[] = [];
  #deleted = 0;
  #gone = 0;
  #left = 0;

  constructor(rule: DeletionRule) {
    this.#rule = rule;
  }

  get result(): Deletion {
    return {
      deleted: this.#deleted,
      goneAlready: this.#gone,
      left: this.#left,
      leftListed: this.#listed,
    };
  }

  /** `candidates` must list children before their parents. Stops between batches if cancelled. */
  async run(
    doomed: readonly Doomed[],
    { servers, credential }: OwnersClient,
    tell: TellProgress,
  ): Promise<void> {
    const client = createZkClient({ servers, sessionTimeoutMs, requestTimeoutMs });
    try {
      await client.addAuth({ scheme: 'digest', credential: encodeUtf8(credential) });
      const total = doomed.length;
      for (let at = 0; at < total; at += batchMax) {
        if (!(await tell({ done: at, total }))) return;
        await this.#deleteAll(client, doomed.slice(at, at + batchMax));
      }
      await tell({ done: total, total });
    } finally {
      await client.close();
    }
  }

  async #deleteAll(client: ZkClient, batch: readonly Doomed[]): Promise<void> {
    const [first] = batch;
    if (first === undefined) return;
    // Sync first, because the connected member may lag behind the leader.
    const [, ...stats] = await Promise.all([
      client.sync(first.path),
      ...batch.map(({ path }) => client.exists(path)),
    ]);
    const condemned: Condemned[] = [];
    for (const [at, { path, mzxid }] of batch.entries()) {
      const stat = stats[at];
      if (stat?.ok !== true) this.#count(path, 'failed');
      else if (stat.value === null) this.#count(path, 'gone');
      else {
        const reason = this.#reasonToStay(path, { mzxid, stat: stat.value });
        if (reason === null) condemned.push({ path, version: stat.value.version });
        else this.#count(path, reason);
      }
    }
    if (condemned.length === 0) return;
    const parts = condemned.map((one) => ({ kind: 'delete', ...one }) as const);
    const together = await client.multi(parts);
    if (together.ok) this.#deleted += condemned.length;
    else await this.#deleteEach(client, condemned, together.error);
  }

  #reasonToStay(
    path: string,
    { mzxid, stat }: { readonly mzxid: number; readonly stat: Stat },
  ): LeftAlone['why'] | null {
    if (stat.mzxid !== mzxid || stat.mzxid > this.#rule.seen) return 'changed';
    if (this.#rule.sparesEphemerals && stat.ephemeralOwner !== 0) return 'ephemeral';
    return this.#staying.has(path) ? 'hasChildren' : null;
  }

  /** Fallback after the `multi` hit a concurrent change or its response was lost. */
  async #deleteEach(
    client: ZkClient,
    condemned: readonly Condemned[],
    { outcome }: Pick<ZkFailure, 'outcome'>,
  ): Promise<void> {
    for (const one of condemned) {
      const done = this.#staying.has(one.path) ? 'hasChildren' : fateOf(await client.delete(one));
      this.#count(one.path, done === 'gone' && outcome === 'unknown' ? 'deleted' : done);
    }
  }

  #count(path: string, fate: Fate): void {
    if (fate === 'deleted') this.#deleted += 1;
    else if (fate === 'gone') this.#gone += 1;
    else {
      this.#left += 1;
      this.#staying.add(parentPath(path));
      if (this.#listed.length < leftListedMax) this.#listed.push({ path, why: fate });
    }
  }
}

function fateOf(answer: Awaited<ReturnType<ZkClient['delete']>>): Fate {
  if (answer.ok) return 'deleted';
  switch (answer.error.code) {
    case 'noNode':
      return 'gone';
    case 'badVersion':
      return 'changed';
    case 'notEmpty':
      return 'hasChildren';
    default:
      return 'failed';
  }
}
