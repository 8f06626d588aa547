/**
 * The znode tree (`org.apache.zookeeper.server.DataTree`). Every mutation must either run between
 * `#beforeChange` and `TreeTotals.include`, or use `#attach` or `#detach`. This keeps the digest, counters,
 * undo journal and any active image consistent.
 */
import { assert, unreachable } from '#base/assert.ts';
import type { SessionId, Zxid } from '#base/ids.ts';
import { configPath, quotaPath, rootPath } from '#base/path.ts';
import { take } from '#base/take.ts';
import type { SharedAcl } from './acl-cache.ts';
import { omittedAddress } from './byte-arena.ts';
import type { DigestSum } from './digest.ts';
import { restoreFields, saveFields, type Undo } from './journal.ts';
import { containerOwner, isSession, noOwner, type Owner } from './owner.ts';
import type { Acl } from './records.ts';
import { TreeImage } from './tree-image.ts';
import { TreeTotals } from './tree-totals.ts';
import { type Znode, ZnodeRow } from './znode.ts';
import { initialFields, type LoadedZnode, writeFields } from './znode-fields.ts';
import { ZnodeHeap } from './znode-heap.ts';
import { numberAt, wordAt } from './znode-rows.ts';

/** Shared by all operations of a `multi`. */
export interface TxnStamp {
  readonly zxid: Zxid;
  readonly timeMs: number;
}

export interface NewZnode {
  readonly path: string;
  readonly parent: Znode;
  readonly data: Uint8Array | null;
  readonly acl: readonly Acl[];
  readonly owner: Owner;
}

export type VisitedZnode = Znode & Pick<ZnodeRow, 'name' | 'peekData' | 'copyAsciiName' | 'parentRow'>;

/** Follows the writes to a tree. Only `created` is called after its write. */
export interface TreeObserver {
  created(znode: Znode): void;
  removing(znode: Znode): void;
  settingData(znode: Znode, change: { readonly data: Uint8Array | null; readonly version: number }): void;
  settingAcl(znode: Znode): void;
  settingChildStats(znode: Znode): void;
  /** The writes of a `multi` have been undone. */
  rolledBack(): void;
}

export class Tree {
  observer: TreeObserver | null = null;
  readonly #heap: ZnodeHeap;
  readonly #totals = new TreeTotals();
  #journal: Undo[] | null = null;
  #image: TreeImage | null = null;
  #imageGeneration = 0;
  /** Cached `/zookeeper/quota`, which cannot be deleted. */
  #quotas: Znode | undefined;
  /** The last path that exceeded its quota, for logging. Not replicated. */
  overQuota: string | null = null;
  /** Rejected writes by namespace, for metrics. Not replicated. */
  readonly quotaRejections = new Map<string, number>();

  /** `sharesDataWith` allows `shareData` with the znodes of that tree. */
  constructor({ sharesDataWith }: { readonly sharesDataWith?: Tree | undefined } = {}) {
    this.#heap = new ZnodeHeap(sharesDataWith === undefined ? undefined : sharesDataWith.#heap.arena);
  }

  get digest(): DigestSum {
    return this.#totals.digest;
  }

  get count(): number {
    return this.#heap.count;
  }

  /** Every `Znode.row` is less than this. */
  get rowEnd(): number {
    return this.#heap.rows.end;
  }

  get ephemeralCount(): number {
    return this.#totals.ephemerals.count;
  }

  get parentCount(): number {
    return this.#totals.parents;
  }

  /** Path characters plus data bytes. */
  get dataBytes(): number {
    return this.#totals.dataBytes;
  }

  /** Distinct ACLs in use, including the open ACL (`aclCacheSize`). */
  get aclCount(): number {
    return this.#heap.acls.size;
  }

  /** The distinct ACLs of all znodes except `/zookeeper/config`, which the members maintain. */
  aclsOfClients(): readonly (readonly Acl[])[] {
    const ofConfig = this.get(configPath)?.acl;
    return [...this.#heap.acls.all()]
      .filter((shared) => shared !== ofConfig || shared.refCount > 1)
      .map(({ acl }) => acl);
  }

  get(path: string): Znode | undefined {
    if (path.length === 0) return undefined;
    return this.#heap.find(path, path === rootPath ? 0 : path.length);
  }

  /** `path` itself need not exist. */
  parentOf(path: string): Znode | undefined {
    return this.#heap.find(path, Math.max(path.lastIndexOf('/'), 0));
  }

  /** Lets writes skip the quota lookup when no quotas are set. */
  get hasQuotas(): boolean {
    this.#quotas ??= this.get(quotaPath);
    return this.#quotas !== undefined && this.#quotas.childCount > 0;
  }

  ephemeralsOf(session: SessionId, countMax = Number.POSITIVE_INFINITY): readonly Znode[] {
    const rows = take(this.#totals.ephemerals.of(session), countMax);
    return rows.map((row) => new ZnodeRow(this.#heap, row));
  }

  ephemeralCountOf(session: SessionId): number {
    return this.#totals.ephemerals.of(session).size;
  }

  owners(): Iterable<SessionId> {
    return this.#totals.ephemerals.owners();
  }

  /** In no particular order. `visit` must not change the tree. */
  visitAll(visit: (znode: VisitedZnode) => void): void {
    const { rows } = this.#heap;
    for (let row = 1; row < rows.end; row += 1) if (rows.isInUse(row)) visit(new ZnodeRow(this.#heap, row));
  }

  atRow(row: number): VisitedZnode | undefined {
    return row < this.rowEnd && this.#heap.rows.isInUse(row) ? new ZnodeRow(this.#heap, row) : undefined;
  }

  /** Like `visitAll`, for a caller that pauses in between. */
  *all(): Generator<VisitedZnode, void> {
    const { rows } = this.#heap;
    for (let row = 1; row < rows.end; row += 1) if (rows.isInUse(row)) yield new ZnodeRow(this.#heap, row);
  }

  /** Paths of up to `countMax` container and TTL znodes that have expired at `timeMs`. */
  expiredPaths(query: { readonly timeMs: number; readonly countMax: number }): readonly string[] {
    const { rows } = this.#heap;
    return this.#totals.expiry.find(query, (row) =>
      rows.isInUse(row) ? new ZnodeRow(this.#heap, row) : null,
    );
  }

  internAcl(acl: readonly Acl[]): SharedAcl {
    return this.#heap.acls.intern(acl);
  }

  /** Copies the data, which is usually a view of a much larger buffer (`createNode`). */
  create(input: NewZnode, stamp: TxnStamp): Znode {
    const parent = mutable(input.parent);
    const { path, data } = input;
    const acl = this.internAcl(input.acl);
    this.observer?.settingChildStats(parent);
    this.#beforeChange(parent);
    parent.setWord(wordAt.childrenCreated, parent.childrenCreated + 1);
    parent.setNumber(numberAt.pzxid, stamp.zxid);
    this.#totals.include(parent);
    const znode = this.#insert({ path, data, acl, fields: initialFields(stamp, input.owner) }, parent);
    this.#journal?.push({ kind: 'attached', znode });
    return znode;
  }

  /** Prepares an empty tree for loading this many znodes. */
  reserve(count: number): void {
    this.#heap.reserve(count);
  }

  /** Adds a znode from an image. Returns null for a duplicate, or a missing or ephemeral parent. */
  load(input: LoadedZnode, knownParent?: Znode): Znode | null {
    const parent = input.path === rootPath ? null : (knownParent ?? this.parentOf(input.path));
    if (parent === undefined || (parent !== null && isSession(parent.owner))) return null;
    if (this.get(input.path) !== undefined) return null;
    return this.#insert(input, parent === null ? null : mutable(parent));
  }

  /** Removes a znode without children (`deleteNode`). */
  remove(target: Znode, zxid: Zxid): void {
    const znode = mutable(target);
    assert(znode.childCount === 0, 'cannot remove a znode with children');
    const { parent } = znode;
    assert(parent !== null, 'the root cannot be removed');
    this.observer?.settingChildStats(parent);
    this.observer?.removing(znode);
    this.#beforeChange(parent);
    parent.setNumber(numberAt.pzxid, zxid);
    this.#totals.include(parent);
    this.#detach(znode);
    if (parent.owner < noOwner && parent.childCount === 0) this.#totals.expiry.markEmpty(parent);
    if (this.#journal === null) this.#heap.release(znode);
    else this.#journal.push({ kind: 'detached', znode });
  }

  /** Copies the data. */
  setData(
    target: Znode,
    change: { readonly data: Uint8Array | null; readonly version: number },
    stamp: TxnStamp,
  ): void {
    const znode = mutable(target);
    this.observer?.settingData(znode, change);
    this.#beforeChange(znode);
    const before = { at: znode.word(wordAt.dataAt), length: znode.dataLength };
    if (this.#journal === null) this.#heap.arena.free(before.at, before.length);
    else this.#journal.push({ kind: 'dataReplaced', znode, before });
    const length = change.data?.length ?? 0;
    this.#totals.dataBytes += length - before.length;
    this.#heap.placeData(znode, { at: this.#heap.arena.store(change.data), length });
    znode.setWord(wordAt.version, change.version);
    znode.setNumber(numberAt.mzxid, stamp.zxid);
    znode.setNumber(numberAt.mtimeMs, stamp.timeMs);
    this.#totals.hashData(znode, change.data);
    this.#totals.include(znode);
  }

  setAcl(target: Znode, change: { readonly acl: readonly Acl[]; readonly aversion: number }): void {
    const znode = mutable(target);
    this.observer?.settingAcl(znode);
    this.#beforeChange(znode);
    this.#heap.replaceAcl(znode, this.internAcl(change.acl));
    znode.setWord(wordAt.aversion, change.aversion);
    this.#totals.include(znode);
  }

  /**
   * Gives a znode without data the value of `original`, without a copy. Neither value may be replaced or removed
   * afterwards. The digest and `dataBytes` do not include it.
   */
  shareData(target: Znode, original: Znode): void {
    const at = mutable(original).word(wordAt.dataAt);
    this.#heap.placeData(mutable(target), { at, length: original.dataLength });
  }

  /** Like `shareData`, but records only a length. `data` stays null, so it differs from every value of that length. */
  omitData(target: Znode, length: number): void {
    this.#heap.placeData(mutable(target), { at: omittedAddress, length });
  }

  /** For replaying a ZooKeeper transaction log over a fuzzy snapshot. */
  setChildStats(target: Znode, stats: Pick<Znode, 'childrenCreated' | 'pzxid'>): void {
    const znode = mutable(target);
    this.observer?.settingChildStats(znode);
    this.#beforeChange(znode);
    znode.setWord(wordAt.childrenCreated, stats.childrenCreated);
    znode.setNumber(numberAt.pzxid, stats.pzxid);
    this.#totals.include(znode);
  }

  /** Starts recording changes for `commitJournal` or `rollBackJournal`. */
  beginJournal(): void {
    assert(this.#journal === null, 'journals do not nest');
    this.#journal = [];
  }

  commitJournal(): void {
    const journal = this.#journal;
    assert(journal !== null, 'no journal to commit');
    this.#journal = null;
    for (const undo of journal) {
      if (undo.kind === 'detached') this.#heap.release(undo.znode);
      else if (undo.kind === 'dataReplaced') this.#heap.arena.free(undo.before.at, undo.before.length);
    }
  }

  rollBackJournal(): void {
    const journal = this.#journal;
    assert(journal !== null, 'no journal to roll back');
    this.#journal = null;
    for (let undo = journal.pop(); undo !== undefined; undo = journal.pop()) this.#undo(undo);
    this.observer?.rolledBack();
  }

  /** Starts an image. `onZnode` receives each current znode once, before it changes or is removed. */
  beginImage(onZnode: (znode: ZnodeRow) => void): TreeImage {
    assert(this.#image === null, 'an image is already in progress');
    this.#imageGeneration += 1;
    this.#image = new TreeImage(this.#heap, { generation: this.#imageGeneration, onZnode });
    return this.#image;
  }

  endImage(): void {
    this.#image = null;
  }

  #undo(undo: Undo): void {
    const { znode } = undo;
    switch (undo.kind) {
      case 'attached':
        this.#detach(znode);
        this.#heap.release(znode);
        break;
      case 'detached':
        this.#attach(znode);
        break;
      case 'dataReplaced':
        this.#totals.dataBytes += undo.before.length - znode.dataLength;
        this.#heap.arena.free(znode.word(wordAt.dataAt), znode.dataLength);
        this.#heap.placeData(znode, undo.before);
        break;
      case 'changed':
        this.#totals.exclude(znode);
        this.#heap.replaceAcl(znode, undo.before.acl);
        restoreFields(znode, undo.before);
        this.#totals.include(znode);
        break;
      default:
        unreachable(undo);
    }
  }

  #insert({ path, data, acl, fields }: LoadedZnode, parent: ZnodeRow | null): ZnodeRow {
    const znode = this.#heap.allocate(path, parent);
    znode.setWord(wordAt.acl, this.#heap.acls.retain(acl));
    znode.setWord(wordAt.dataAt, this.#heap.arena.store(data));
    znode.setWord(wordAt.dataLength, data?.length ?? 0);
    // Mark as captured, because any active image predates this znode.
    znode.setWord(wordAt.imageGeneration, this.#imageGeneration);
    writeFields(znode, fields);
    this.#totals.hashData(znode, data);
    this.#attach(znode);
    if (fields.owner === containerOwner && fields.childrenCreated > 0) this.#totals.expiry.markEmpty(znode);
    this.observer?.created(znode);
    return znode;
  }

  #attach(znode: ZnodeRow): void {
    this.#heap.attach(znode);
    this.#totals.add(znode);
  }

  #detach(znode: ZnodeRow): void {
    this.#image?.capture(znode);
    this.#heap.detach(znode);
    this.#totals.remove(znode);
  }

  #beforeChange(znode: ZnodeRow): void {
    this.#image?.capture(znode);
    this.#totals.exclude(znode);
    this.#journal?.push({ kind: 'changed', znode, before: saveFields(znode) });
  }
}

/** Only the tree may modify the znodes that it returns. */
function mutable(znode: Znode): ZnodeRow {
  return znode as ZnodeRow;
}
