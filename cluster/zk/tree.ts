/**
 * The znode tree (`org.apache.zookeeper.server.DataTree`). Every mutation must either run between
 * `#beforeChange` and `TreeTotals.include`, or use `#attach` or `#detach`. This keeps the digest, counters,
 * undo journal and any active image consistent.
 */
import { assert, unreachable } from '../base/assert.ts';
import type { SessionId, Zxid } from '../base/ids.ts';
import { quotaPath, rootPath } from '../base/path.ts';
import { take } from '../base/take.ts';
import type { SharedAcl } from './acl-cache.ts';
import type { DigestSum } from './digest.ts';
import { fieldsOf, restoreFields, type Undo } from './journal.ts';
import { containerOwner, isSession, nobody, type Owner } from './owner.ts';
import type { Acl } from './records.ts';
import { Tally } from './tally.ts';
import { TreeImage } from './tree-image.ts';
import { type Znode, ZnodeRow } from './znode.ts';
import { type LoadedZnode, newborn, writeFields } from './znode-fields.ts';
import { ZnodeHeap } from './znode-heap.ts';
import { numberAt, wordAt } from './znode-rows.ts';

/** Shared by all operations of a `multi`. */
export interface Moment {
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

export class Tree {
  readonly #heap = new ZnodeHeap();
  readonly #tally = new Tally();
  #journal: Undo[] | null = null;
  #image: TreeImage | null = null;
  #images = 0;
  /** Cached `/zookeeper/quota`, which cannot be deleted. */
  #quotas: Znode | undefined;
  /** The last path that exceeded its quota, for logging. Not replicated. */
  overQuota: string | null = null;
  /** Rejected writes by namespace, for metrics. Not replicated. */
  readonly quotaRefusals = new Map<string, number>();

  get digest(): DigestSum {
    return this.#tally.digest;
  }

  get count(): number {
    return this.#heap.count;
  }

  get ephemeralCount(): number {
    return this.#tally.ephemerals.count;
  }

  get parentCount(): number {
    return this.#tally.parents;
  }

  /** Path characters plus data bytes. */
  get dataBytes(): number {
    return this.#tally.dataBytes;
  }

  /** Distinct ACLs in use, including the open ACL (`aclCacheSize`). */
  get aclCount(): number {
    return this.#heap.acls.size;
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
    const rows = take(this.#tally.ephemerals.of(session), countMax);
    return rows.map((row) => new ZnodeRow(this.#heap, row));
  }

  ephemeralCountOf(session: SessionId): number {
    return this.#tally.ephemerals.of(session).size;
  }

  owners(): Iterable<SessionId> {
    return this.#tally.ephemerals.owners();
  }

  /** Paths of up to `countMax` container and TTL znodes that have expired at `timeMs`. */
  leftovers(wanted: { readonly timeMs: number; readonly countMax: number }): readonly string[] {
    const { rows } = this.#heap;
    return this.#tally.leftovers.find(wanted, (row) =>
      rows.isInUse(row) ? new ZnodeRow(this.#heap, row) : null,
    );
  }

  internAcl(acl: readonly Acl[]): SharedAcl {
    return this.#heap.acls.intern(acl);
  }

  /** Copies the data, which is usually a view of a much larger buffer (`createNode`). */
  create(birth: NewZnode, moment: Moment): Znode {
    const parent = mutable(birth.parent);
    const { path, data } = birth;
    const acl = this.internAcl(birth.acl);
    this.#beforeChange(parent);
    parent.setWord(wordAt.childrenCreated, parent.childrenCreated + 1);
    parent.setNumber(numberAt.pzxid, moment.zxid);
    this.#tally.count(parent);
    const znode = this.#make({ path, data, acl, fields: newborn(moment, birth.owner) }, parent);
    this.#journal?.push({ kind: 'attached', znode });
    return znode;
  }

  /** Adds a znode from an image. Returns null for a duplicate, or a missing or ephemeral parent. */
  load(birth: LoadedZnode): Znode | null {
    const isRoot = birth.path === rootPath;
    const parent = isRoot ? null : this.parentOf(birth.path);
    if (parent === undefined || (parent !== null && isSession(parent.owner))) return null;
    if (this.get(birth.path) !== undefined) return null;
    return this.#make(birth, parent === null ? null : mutable(parent));
  }

  /** Removes a znode without children (`deleteNode`). */
  remove(target: Znode, at: Zxid): void {
    const znode = mutable(target);
    assert(znode.childCount === 0, 'cannot remove a znode with children');
    const { parent } = znode;
    assert(parent !== null, 'the root cannot be removed');
    this.#beforeChange(parent);
    parent.setNumber(numberAt.pzxid, at);
    this.#tally.count(parent);
    this.#detach(znode);
    if (parent.owner < nobody && parent.childCount === 0) this.#tally.leftovers.emptied(parent);
    if (this.#journal === null) this.#heap.release(znode);
    else this.#journal.push({ kind: 'detached', znode });
  }

  /** Copies the data. */
  setData(
    target: Znode,
    change: { readonly data: Uint8Array | null; readonly version: number },
    moment: Moment,
  ): void {
    const znode = mutable(target);
    this.#beforeChange(znode);
    const before = { at: znode.word(wordAt.dataAt), length: znode.dataLength };
    if (this.#journal === null) this.#heap.arena.free(before.at, before.length);
    else this.#journal.push({ kind: 'dataReplaced', znode, before });
    const length = change.data?.length ?? 0;
    this.#tally.dataBytes += length - before.length;
    this.#heap.placeData(znode, { at: this.#heap.arena.store(change.data), length });
    znode.setWord(wordAt.version, change.version);
    znode.setNumber(numberAt.mzxid, moment.zxid);
    znode.setNumber(numberAt.mtimeMs, moment.timeMs);
    this.#tally.hashData(znode, change.data);
    this.#tally.count(znode);
  }

  setAcl(target: Znode, change: { readonly acl: readonly Acl[]; readonly aversion: number }): void {
    const znode = mutable(target);
    this.#beforeChange(znode);
    this.#heap.replaceAcl(znode, this.internAcl(change.acl));
    znode.setWord(wordAt.aversion, change.aversion);
    this.#tally.count(znode);
  }

  /** For replaying a ZooKeeper transaction log over a fuzzy snapshot. */
  setChildrenFacts(target: Znode, facts: Pick<Znode, 'childrenCreated' | 'pzxid'>): void {
    const znode = mutable(target);
    this.#beforeChange(znode);
    znode.setWord(wordAt.childrenCreated, facts.childrenCreated);
    znode.setNumber(numberAt.pzxid, facts.pzxid);
    this.#tally.count(znode);
  }

  /** Starts recording changes for `commitJournal` or `rollBackJournal`. */
  beginJournal(): void {
    assert(this.#journal === null, 'journals do not nest');
    this.#journal = [];
  }

  keepChanges(): void {
    const journal = this.#journal;
    assert(journal !== null, 'no journal to commit');
    this.#journal = null;
    for (const undo of journal) {
      if (undo.kind === 'detached') this.#heap.release(undo.znode);
      else if (undo.kind === 'dataReplaced') this.#heap.arena.free(undo.before.at, undo.before.length);
    }
  }

  undoChanges(): void {
    const journal = this.#journal;
    assert(journal !== null, 'no journal to roll back');
    this.#journal = null;
    for (let undo = journal.pop(); undo !== undefined; undo = journal.pop()) this.#undo(undo);
  }

  /** Starts an image. `onZnode` receives each current znode once, before it changes or is removed. */
  beginImage(keep: (znode: ZnodeRow) => void): TreeImage {
    assert(this.#image === null, 'an image is already in progress');
    this.#images += 1;
    this.#image = new TreeImage(this.#heap, { number: this.#images, keep });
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
        this.#tally.dataBytes += undo.before.length - znode.dataLength;
        this.#heap.arena.free(znode.word(wordAt.dataAt), znode.dataLength);
        this.#heap.placeData(znode, undo.before);
        break;
      case 'changed':
        this.#tally.discount(znode);
        this.#heap.replaceAcl(znode, undo.before.acl);
        restoreFields(znode, undo.before);
        this.#tally.count(znode);
        break;
      default:
        unreachable(undo);
    }
  }

  #make({ path, data, acl, fields }: LoadedZnode, parent: ZnodeRow | null): ZnodeRow {
    const znode = this.#heap.allocate(path, parent);
    znode.setWord(wordAt.acl, this.#heap.acls.retain(acl));
    znode.setWord(wordAt.dataAt, this.#heap.arena.store(data));
    znode.setWord(wordAt.dataLength, data?.length ?? 0);
    // Mark as captured, because any active image predates this znode.
    znode.setWord(wordAt.imaged, this.#images);
    writeFields(znode, fields);
    this.#tally.hashData(znode, data);
    this.#attach(znode);
    if (fields.owner === containerOwner && fields.childrenCreated > 0) this.#tally.leftovers.emptied(znode);
    return znode;
  }

  #attach(znode: ZnodeRow): void {
    this.#heap.attach(znode);
    this.#tally.attached(znode);
  }

  #detach(znode: ZnodeRow): void {
    this.#image?.keep(znode);
    this.#heap.detach(znode);
    this.#tally.detached(znode);
  }

  #beforeChange(znode: ZnodeRow): void {
    this.#image?.keep(znode);
    this.#tally.discount(znode);
    this.#journal?.push({ kind: 'changed', znode, before: fieldsOf(znode) });
  }
}

/** Only the tree may modify the znodes that it returns. */
function mutable(znode: Znode): ZnodeRow {
  return znode as ZnodeRow;
}
