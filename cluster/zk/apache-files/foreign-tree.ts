/**
 * The tree of another ensemble, or of this one at another time, as a snapshot file or a transaction log tells
 * it: with its ephemeral znodes, and with sessions whose ids have 64 bits.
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

/** Sessions are zxids here, and term 1 is the first. */
const ownSessionsFrom = 2 ** 32;
const noPassword = new Uint8Array(0);
const nobodysOrigin = { member: memberId(1), incarnation: incarnation(0), life: 0 };

export class ForeignTree implements SnapshotVisitor {
  readonly tree = new Tree();
  /** Timeouts in milliseconds. */
  readonly sessions = new Map<bigint, number>();
  /** Paths whose ACL was not in the snapshot, until a transaction tells it. */
  readonly missingAcls = new Set<string>();
  /** Sessions that are no safe integers: the tree knows them by their place here, from 1 on. */
  readonly #names: bigint[] = [];
  readonly #numbers = new Map<bigint, SessionId>();
  /** Of anything that was told so far. */
  #latest = zxid(0);

  /** The latest transaction that a znode of the snapshot names. */
  get latest(): Zxid {
    return this.#latest;
  }

  /** Throws `MalformedInput` when it is there already, or lacks its parent. */
  znode({ acl, fields, ...znode }: ZnodeRecord<readonly Acl[]>): void {
    this.#latest = zxid(Math.max(this.#latest, fields.czxid, fields.mzxid, fields.pzxid));
    const loaded = this.tree.load({ ...znode, acl: this.tree.internAcl(acl), fields });
    if (loaded === null) throw new MalformedInput(storeMessages.thereTwiceOr({ path: znode.path }));
  }

  ephemeral({ fields, ...znode }: ZnodeRecord<readonly Acl[]>, session: bigint): void {
    this.znode({ ...znode, fields: { ...fields, owner: this.numberOf(session) } });
  }

  session(session: bigint, timeoutMs: number): void {
    this.sessions.set(session, timeoutMs);
  }

  /** What stands for a session in the tree: of an ensemble of ours, the session's own id. */
  numberOf(session: bigint): SessionId {
    if (session >= ownSessionsFrom && session <= Number.MAX_SAFE_INTEGER) return sessionId(Number(session));
    const known = this.#numbers.get(session);
    if (known !== undefined) return known;
    const number = sessionId(this.#names.push(session));
    this.#numbers.set(session, number);
    return number;
  }

  /** How its own ensemble calls a session. */
  readonly nameOf = (session: SessionId): bigint => this.#names[session - 1] ?? BigInt(session);

  /**
   * Numbers the sessions that own znodes anew, in the order of their names: the digest of the tree has these
   * numbers in it, and must not tell how the tree came about.
   */
  settleNumbers(): void {
    const { tree } = this;
    const names = [...tree.owners()].map(this.nameOf).filter((name) => this.#numbers.has(name));
    names.sort((one, other) => (one < other ? -1 : 1));
    if (names.every((name, at) => this.#names[at] === name)) return;
    const owned = names.flatMap((name) =>
      tree.ephemeralsOf(this.numberOf(name)).map((znode) => ({ name, znode: copyOf(znode) })),
    );
    this.#names.length = 0;
    this.#numbers.clear();
    for (const { name, znode } of owned) {
      const [former, parent] = [tree.get(znode.path), tree.parentOf(znode.path)];
      assert(former !== undefined && parent !== undefined, 'an ephemeral znode has a parent');
      const { childrenCreated, pzxid } = parent;
      tree.remove(former, pzxid);
      tree.load({ ...znode, fields: { ...znode.fields, owner: this.numberOf(name) } });
      tree.setChildrenFacts(parent, { childrenCreated, pzxid });
    }
  }

  /** Sessions that own znodes and are not there any more: a server that starts ends them for good. */
  get deadSessions(): readonly bigint[] {
    return [...this.tree.owners()]
      .filter(isSession)
      .map(this.nameOf)
      .filter((name) => !this.sessions.has(name));
  }

  /** An image of all that is here, for `snapshotOf`. */
  readonly beginImage = (): StoreImage => {
    const state = stateWith(this.tree);
    for (const [name, timeoutMs] of this.sessions) {
      const id = this.numberOf(name);
      state.sessions.set({ id, timeoutMs, password: noPassword, owner: nobodysOrigin });
    }
    return beginStoreImage(state);
  };
}

/** Outlives the znode. */
function copyOf(znode: Znode): LoadedZnode {
  const { path, data, acl, owner, version, aversion, childrenCreated } = znode;
  const { czxid, mzxid, pzxid, ctimeMs, mtimeMs } = znode;
  const fields = { owner, czxid, mzxid, pzxid, ctimeMs, mtimeMs, version, aversion, childrenCreated };
  return { path, data: data?.slice() ?? null, acl, fields };
}
