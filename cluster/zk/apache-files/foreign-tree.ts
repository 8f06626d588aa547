/**
 * A tree loaded from ZooKeeper snapshot and transaction log files, including ephemeral znodes and 64-bit
 * session IDs. The files may come from Apache ZooKeeper or from a Muster backup.
 */
import { assert } from '../../base/assert.ts';
import { MalformedInput } from '../../base/bytes.ts';
import { storeMessages } from '../../base/i18n/messages/store.en.ts';
import { incarnation, memberId, type SessionId, sessionId, type Zxid, zxid } from '../../base/ids.ts';
import type { ZnodeRecord } from '../image-records.ts';
import { isSession } from '../owner.ts';
import type { Acl } from '../records.ts';
import type { SnapshotVisitor } from '../snapshot-file/file-reader.ts';
import { beginStoreImage, type StoreImage } from '../store-image.ts';
import { stateWith } from '../store-state.ts';
import { Tree } from '../tree.ts';
import type { Znode } from '../znode.ts';
import type { LoadedZnode } from '../znode-fields.ts';

/** Muster session IDs are zxids, which start at term 1. */
const ownSessionsFrom = 2 ** 32;
const noPassword = new Uint8Array(0);
const nobodysOrigin = { member: memberId(1), incarnation: incarnation(0), life: 0 };

export class ForeignTree implements SnapshotVisitor {
  readonly tree = new Tree();
  /** Timeouts in milliseconds. */
  readonly sessions = new Map<bigint, number>();
  /** Paths whose ACL is missing from the snapshot and has not yet been set by a transaction. */
  readonly missingAcls = new Set<string>();
  /** Non-Muster session IDs. The tree refers to them by their 1-based index in this array. */
  readonly #names: bigint[] = [];
  readonly #numbers = new Map<bigint, SessionId>();
  #latest = zxid(0);

  /** The highest zxid in any znode of the snapshot. */
  get latest(): Zxid {
    return this.#latest;
  }

  /** Throws `MalformedInput` for a duplicate znode or a missing parent. */
  znode({ acl, fields, ...znode }: ZnodeRecord<readonly Acl[]>): void {
    this.#latest = zxid(Math.max(this.#latest, fields.czxid, fields.mzxid, fields.pzxid));
    const loaded = this.tree.load({ ...znode, acl: this.tree.internAcl(acl), fields });
    if (loaded === null) throw new MalformedInput(storeMessages.duplicateOrOrphan({ path: znode.path }));
  }

  ephemeral({ fields, ...znode }: ZnodeRecord<readonly Acl[]>, session: bigint): void {
    this.znode({ ...znode, fields: { ...fields, owner: this.numberOf(session) } });
  }

  session(session: bigint, timeoutMs: number): void {
    this.sessions.set(session, timeoutMs);
  }

  /** Maps a session ID to the ID stored in the tree. Muster IDs map to themselves. */
  numberOf(session: bigint): SessionId {
    if (session >= ownSessionsFrom && session <= Number.MAX_SAFE_INTEGER) return sessionId(Number(session));
    const known = this.#numbers.get(session);
    if (known !== undefined) return known;
    const number = sessionId(this.#names.push(session));
    this.#numbers.set(session, number);
    return number;
  }

  /** The inverse of `toLocalId`. */
  readonly nameOf = (session: SessionId): bigint => this.#names[session - 1] ?? BigInt(session);

  /**
   * Reassigns local IDs in the order of the original IDs. The tree digest includes them and must not depend
   * on load order.
   */
  settleNumbers(): void {
    const { tree } = this;
    const names = [...tree.owners()].map(this.nameOf).filter((name) => this.#numbers.has(name));
    names.sort((a, b) => (a < b ? -1 : 1));
    if (names.every((name, at) => this.#names[at] === name)) return;
    const owned = names.flatMap((name) =>
      tree.ephemeralsOf(this.numberOf(name)).map((znode) => ({ name, znode: copyOf(znode) })),
    );
    this.#names.length = 0;
    this.#numbers.clear();
    for (const { name, znode } of owned) {
      const [former, parent] = [tree.get(znode.path), tree.parentOf(znode.path)];
      assert(former !== undefined && parent !== undefined, 'ephemeral znode or its parent is missing');
      const { childrenCreated, pzxid } = parent;
      tree.remove(former, pzxid);
      tree.load({ ...znode, fields: { ...znode.fields, owner: this.numberOf(name) } });
      tree.setChildrenFacts(parent, { childrenCreated, pzxid });
    }
  }

  /** Closed sessions that still own znodes. ZooKeeper deletes those znodes at startup. */
  get deadSessions(): readonly bigint[] {
    return [...this.tree.owners()]
      .filter(isSession)
      .map(this.nameOf)
      .filter((name) => !this.sessions.has(name));
  }

  /** Starts an image of the tree and its sessions, for export as a snapshot file. */
  readonly beginImage = (): StoreImage => {
    const state = stateWith(this.tree);
    for (const [name, timeoutMs] of this.sessions) {
      const id = this.numberOf(name);
      state.sessions.set({ id, timeoutMs, password: noPassword, owner: nobodysOrigin });
    }
    return beginStoreImage(state);
  };
}

/** The copy stays valid after the znode is removed. */
function copyOf(znode: Znode): LoadedZnode {
  const { path, data, acl, owner, version, aversion, childrenCreated } = znode;
  const { czxid, mzxid, pzxid, ctimeMs, mtimeMs } = znode;
  const fields = { owner, czxid, mzxid, pzxid, ctimeMs, mtimeMs, version, aversion, childrenCreated };
  return { path, data: data?.slice() ?? null, acl, fields };
}
