/**
 * The znodes (`org.apache.zookeeper.server.DataTree`). Every change of a znode begins with
 * `#beforeChange` and ends with `Tally.count`, or is an `#attach` or `#detach`: so the digest, the
 * counts, the undo journal and an image under way follow.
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

/** When a change happens: the same for all parts of a `multi`. */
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
  /** Images begun so far. */
  #images = 0;
  /** `/zookeeper/quota`, which never goes, once it was asked for. */
  #quotas: Znode | undefined;
  /** A znode that was over its quota lately, for the log: no part of the replicated state. */
  overQuota: string | null = null;
  /** Writes refused for a quota, by the first name of their path: for the metrics, not replicated either. */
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

  /** Different ACLs in use (`aclCacheSize`), the open one included. */
  get aclCount(): number {
    return this.#heap.acls.size;
  }

  get(path: string): Znode | undefined {
    if (path.length === 0) return undefined;
    return this.#heap.find(path, path === rootPath ? 0 : path.length);
  }

  /** The znode above `path`, which need not exist itself. */
  parentOf(path: string): Znode | undefined {
    return this.#heap.find(path, Math.max(path.lastIndexOf('/'), 0));
  }

  /** False as long as there can be no quota anywhere: what most writes want to know. */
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

  /** Sessions with ephemeral znodes. */
  owners(): Iterable<SessionId> {
    return this.#tally.ephemerals.owners();
  }

  /** Paths of up to `countMax` containers and znodes with a time to live that may go at `timeMs`. */
  leftovers(wanted: { readonly timeMs: number; readonly countMax: number }): readonly string[] {
    const { rows } = this.#heap;
    return this.#tally.leftovers.find(wanted, (row) =>
      rows.isInUse(row) ? new ZnodeRow(this.#heap, row) : null,
    );
  }

  /** The shared form of a list. */
  internAcl(acl: readonly Acl[]): SharedAcl {
    return this.#heap.acls.intern(acl);
  }

  /** Adds a znode (`createNode`). The data is copied: it is a view on a much larger buffer. */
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

  /** Adds a znode of an image; null when it is there already or cannot be where it says. */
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
    assert(znode.childCount === 0, 'a parent cannot be removed');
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

  /** Replaces the data, of which it keeps a copy. */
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

  /**
   * What a znode knows of changes to its children. For who replays another ensemble's log over a snapshot that
   * holds some of its effects already.
   */
  setChildrenFacts(target: Znode, facts: Pick<Znode, 'childrenCreated' | 'pzxid'>): void {
    const znode = mutable(target);
    this.#beforeChange(znode);
    znode.setWord(wordAt.childrenCreated, facts.childrenCreated);
    znode.setNumber(numberAt.pzxid, facts.pzxid);
    this.#tally.count(znode);
  }

  /** From here on, changes can be taken back together. */
  beginJournal(): void {
    assert(this.#journal === null, 'journals do not nest');
    this.#journal = [];
  }

  keepChanges(): void {
    const journal = this.#journal;
    assert(journal !== null, 'no journal to keep');
    this.#journal = null;
    for (const undo of journal) {
      if (undo.kind === 'detached') this.#heap.release(undo.znode);
      else if (undo.kind === 'dataReplaced') this.#heap.arena.free(undo.before.at, undo.before.length);
    }
  }

  undoChanges(): void {
    const journal = this.#journal;
    assert(journal !== null, 'no journal to undo');
    this.#journal = null;
    for (let undo = journal.pop(); undo !== undefined; undo = journal.pop()) this.#undo(undo);
  }

  /**
   * Begins an image of the znodes as they are now. From here on `keep` gets every znode once, before
   * its first change or removal, unless the image has it already.
   */
  beginImage(keep: (znode: ZnodeRow) => void): TreeImage {
    assert(this.#image === null, 'an image is under way');
    this.#images += 1;
    this.#image = new TreeImage(this.#heap, { number: this.#images, keep });
    return this.#image;
  }

  /** The image is complete or given up: changes cost nothing more. */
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

  /** A new znode in its place. */
  #make({ path, data, acl, fields }: LoadedZnode, parent: ZnodeRow | null): ZnodeRow {
    const znode = this.#heap.allocate(path, parent);
    znode.setWord(wordAt.acl, this.#heap.acls.retain(acl));
    znode.setWord(wordAt.dataAt, this.#heap.arena.store(data));
    znode.setWord(wordAt.dataLength, data?.length ?? 0);
    // No image needs it: the one under way began before, and all others are over.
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

/** A znode handed out earlier, to change it: only the tree may. */
function mutable(znode: Znode): ZnodeRow {
  return znode as ZnodeRow;
}
