/** Tree-wide digest, counters and indexes, updated incrementally. */
import { DigestSum, RecordHash } from './digest.ts';
import { EphemeralTable } from './ephemerals.ts';
import { Leftovers } from './leftovers.ts';
import { containerOwner, isSession, nobody } from './owner.ts';
import type { ZnodeRow } from './znode.ts';
import { hashContent, hashZnode } from './znode-digest.ts';
import { wordAt } from './znode-rows.ts';

export class Tally {
  readonly digest = new DigestSum();
  readonly ephemerals = new EphemeralTable();
  readonly leftovers = new Leftovers();
  /** Path characters plus data bytes of all znodes (`approximateDataSize`). */
  dataBytes = 0;
  /** Number of persistent znodes that have ever had a child. */
  parents = 0;
  readonly #hash = new RecordHash();

  attached(znode: ZnodeRow): void {
    this.dataBytes += znode.word(wordAt.pathLength) + znode.dataLength;
    this.count(znode);
    if (isSession(znode.owner)) this.ephemerals.add(znode.owner, znode.row);
  }

  detached(znode: ZnodeRow): void {
    this.dataBytes -= znode.word(wordAt.pathLength) + znode.dataLength;
    this.discount(znode);
    if (isSession(znode.owner)) this.ephemerals.delete(znode.owner, znode.row);
  }

  /** Adds the contribution of the znode's current fields. */
  count(znode: ZnodeRow): void {
    hashZnode(this.#hash, znode);
    this.digest.add(this.#hash);
    if (isParent(znode)) this.parents += 1;
    if (znode.owner < containerOwner) this.leftovers.add(znode);
  }

  /** Call before a znode is changed or removed. */
  discount(znode: ZnodeRow): void {
    hashZnode(this.#hash, znode);
    this.digest.subtract(this.#hash);
    if (isParent(znode)) this.parents -= 1;
    if (znode.owner < containerOwner) this.leftovers.delete(znode);
  }

  /** Updates the cached content hash. Call between `exclude` and `include`. */
  hashData(znode: ZnodeRow, data: Uint8Array | null): void {
    hashContent(this.#hash, znode, data);
  }
}

function isParent({ owner, childrenCreated }: ZnodeRow): boolean {
  return owner === nobody && childrenCreated > 0;
}
