/**
 * Reads a snapshot file of ZooKeeper's, of a real server or ours, as it comes in. Whatever the bytes are,
 * the end is a tree that could be, or `MalformedInput` that says what is wrong.
 */
import { ByteReader, MalformedInput } from '../../base/bytes.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import { storeMessages } from '../../base/i18n/messages/store.en.ts';
import { type Zxid, zxid } from '../../base/ids.ts';
import { restoreZnodeBytesMax } from '../../base/limits.ts';
import { isValidPath, rootPath } from '../../base/path.ts';
import { decodeUtf8 } from '../../base/utf8.ts';
import { isResolvedAcl, openAcl } from '../acl.ts';
import type { ZnodeRecord } from '../image-records.ts';
import { nobody } from '../owner.ts';
import type { Acl } from '../records.ts';
import { readText } from '../request-codec.ts';
import { ByteFeed } from './byte-feed.ts';
import { endPath, formatVersion, magic, readOwner, readWide, statBytes } from './file-format.ts';

/** Different ACL lists of a tree, and entries of one: a million znodes use a handful of short lists. */
const aclsMax = 100_000;
const aclEntriesMax = 10_000;
const textBytesMax = 1024 * 1024;
/** Of the open list, which is in no file (`ReferenceCountedACLCache.OPEN_UNSAFE_ACL_ID`). */
const openAclNumber = -1;
const sealBytes = 8 + 4 + endPath.length;
/** Zxid, version and digest. */
const digestBytes = 8 + 4 + 8;
/** What may follow the first seal: nothing, a digest (from 3.6 on), the last zxid (from 3.9 on), or both. */
const endings = [0, digestBytes + sealBytes, 8 + sealBytes, digestBytes + sealBytes + 8 + sealBytes];

/** What is told of a snapshot. A znode's data is a view, valid during the call. */
export interface SnapshotVisitor {
  znode(znode: ZnodeRecord<readonly Acl[]>): void;
  /** One that goes with a session of the ensemble that the snapshot is of; its record names no owner. */
  ephemeral?(znode: ZnodeRecord<readonly Acl[]>, session: bigint): void;
  session?(session: bigint, timeoutMs: number): void;
}

/** What the server had added up over its tree at this transaction. */
export interface SnapshotDigest {
  readonly zxid: Zxid;
  readonly version: number;
  readonly value: bigint;
}

export class SnapshotFileReader {
  readonly #feed = new ByteFeed();
  readonly #acls = new Map<number, readonly Acl[]>([[openAclNumber, openAcl]]);
  readonly #visitor: SnapshotVisitor;
  readonly #missingAcls: Set<string> | null;
  readonly #steps = this.#read();
  #isSealed = false;
  #settledAt: Zxid | null = null;
  #digest: SnapshotDigest | null = null;

  /**
   * A real server that goes on while it writes may name an ACL that came after its table of them (ZOOKEEPER-3306):
   * the log behind the snapshot has it. Such paths are put into `missingAcls`, and stand open until then. Null:
   * there is no log, and the file is refused.
   */
  constructor(visitor: SnapshotVisitor, missingAcls: Set<string> | null = null) {
    this.#visitor = visitor;
    this.#missingAcls = missingAcls;
  }

  /** Bytes taken in so far: where it broke off, after an error. */
  get offset(): number {
    return this.#feed.taken;
  }

  /**
   * A real server goes on while it writes: up to this transaction, the tree may hold the effects of some and
   * not of others. Null: the file does not tell. Known at the end.
   */
  get settledAt(): Zxid | null {
    return this.#settledAt;
  }

  /** Null: the file has none. Known at the end. */
  get digest(): SnapshotDigest | null {
    return this.#digest;
  }

  /** The next bytes. Throws `MalformedInput`; after that it is of no use. */
  push(bytes: Uint8Array): void {
    this.#feed.push(bytes);
    if (this.#isSealed) this.#checkEnding();
    else if (this.#steps.next().done === true) this.#isSealed = true;
  }

  /** There are no more bytes. Throws `MalformedInput` when there should be. */
  finish(): void {
    if (!this.#isSealed) throw new MalformedInput(storeMessages.snapshotCutShort);
    const { length } = this.#feed;
    if (!endings.includes(length)) throw new MalformedInput(storeMessages.bytesBehindSnapshots({ length }));
    if (length === 0) return;
    const last = take(this.#feed, length - sealBytes);
    const sum = this.#feed.checksum.value;
    checkSeal(take(this.#feed, sealBytes), {
      sum,
      what: storeMessages.bytesBehindTree({ length: last.length }),
    });
    const reader = new ByteReader(last);
    this.#settledAt = readZxid(reader);
    // A server that had done nothing yet, and we, write zeros.
    if (last.length < digestBytes || this.#settledAt === 0) return;
    this.#digest = { zxid: this.#settledAt, version: reader.readInt32(), value: readWide(reader) };
  }

  #checkEnding(): void {
    if (this.#feed.length > Math.max(...endings)) throw new MalformedInput(storeMessages.bytesBehindEnd);
  }

  *#read(): Generator<undefined, void> {
    const feed = this.#feed;
    const header = new ByteReader(yield* feed.take(16));
    if (header.readInt32() !== magic) throw new MalformedInput(storeMessages.thisNoSnapshot);
    const version = header.readInt32();
    if (version !== formatVersion) throw new MalformedInput(storeMessages.snapshotFormat({ found: version }));
    const sessions = yield* this.#count();
    for (let left = sessions; left > 0; left -= 1) {
      const session = new ByteReader(yield* feed.take(12));
      this.#visitor.session?.(readWide(session), session.readInt32());
    }
    yield* this.#readAcls();
    for (let path = yield* this.#text(); path !== endPath; path = yield* this.#text()) {
      yield* this.#readZnode(path === '' ? rootPath : path);
    }
    const sum = feed.checksum.value;
    checkSeal(yield* feed.take(sealBytes), { sum, what: storeMessages.tree });
  }

  *#readAcls(): Generator<undefined, void> {
    const lists = yield* this.#count();
    if (lists > aclsMax) throw new MalformedInput(`${lists} ACLs`);
    for (let left = lists; left > 0; left -= 1) {
      const number = new ByteReader(yield* this.#feed.take(8)).readInt64();
      const entries = yield* this.#count();
      if (entries > aclEntriesMax) throw new MalformedInput(storeMessages.aclEntries({ entries }));
      const acl: Acl[] = [];
      while (acl.length < entries) {
        const permissions = new ByteReader(yield* this.#feed.take(4)).readInt32();
        acl.push({ permissions, scheme: yield* this.#text(), id: yield* this.#text() });
      }
      this.#acls.set(number, acl);
    }
  }

  *#readZnode(path: string): Generator<undefined, void> {
    if (!isValidPath(path))
      throw new MalformedInput(storeMessages.impossiblePath({ JSON: JSON.stringify(path.slice(0, 100)) }));
    const length = new ByteReader(yield* this.#feed.take(4)).readInt32();
    if (length > restoreZnodeBytesMax) throw new MalformedInput(storeMessages.hasBytesData({ path, length }));
    const data = length === -1 ? null : yield* this.#feed.take(length);
    const stat = new ByteReader(yield* this.#feed.take(8 + statBytes));
    const number = stat.readInt64();
    const acl = this.#acls.get(number) ?? this.#missingAcl(path);
    if (!isResolvedAcl(acl)) {
      const schemes = acl.map(({ scheme }) => scheme).join(', ');
      throw new MalformedInput(storeMessages.hasAclCannot({ path, schemes }));
    }
    const [czxid, mzxid] = [readZxid(stat), readZxid(stat)];
    const [ctimeMs, mtimeMs] = [stat.readSafeInteger(), stat.readSafeInteger()];
    const version = stat.readInt32();
    const childrenCreated = stat.readInt32();
    const aversion = stat.readInt32();
    const owner = readOwner(stat);
    const pzxid = readZxid(stat);
    const rest = { czxid, mzxid, pzxid, ctimeMs, mtimeMs, version, aversion, childrenCreated };
    if (typeof owner !== 'bigint') this.#visitor.znode({ path, data, acl, fields: { owner, ...rest } });
    else this.#visitor.ephemeral?.({ path, data, acl, fields: { owner: nobody, ...rest } }, owner);
  }

  #missingAcl(path: string): readonly Acl[] {
    if (this.#missingAcls === null) throw new MalformedInput(storeMessages.hasUnknownAcl({ path }));
    this.#missingAcls.add(path);
    return openAcl;
  }

  *#count(): Generator<undefined, number> {
    const count = new ByteReader(yield* this.#feed.take(4)).readInt32();
    if (count < 0) throw new MalformedInput(storeMessages.count({ count }));
    return count;
  }

  *#text(): Generator<undefined, string> {
    const length = new ByteReader(yield* this.#feed.take(4)).readInt32();
    if (length > textBytesMax) throw new MalformedInput(storeMessages.textBytes({ length }));
    return decodeUtf8(yield* this.#feed.take(length));
  }
}

/** Zxids of a real ensemble that held hundreds of thousands of elections are beyond what is counted here. */
function readZxid(reader: ByteReader): Zxid {
  const value = reader.readInt64();
  return zxid(Math.min(Math.max(value, 0), Number.MAX_SAFE_INTEGER));
}

/** Bytes that are known to be there. */
function take(feed: ByteFeed, length: number): Uint8Array {
  const taken = feed.take(length).next();
  if (taken.done !== true) throw new MalformedInput(storeMessages.snapshotCutShort);
  return taken.value;
}

function checkSeal(
  seal: Uint8Array,
  { sum, what }: { readonly sum: number; readonly what: DisplayText },
): void {
  const reader = new ByteReader(seal);
  const isSealed = reader.readInt64() === sum && readText(reader) === endPath;
  if (!isSealed) throw new MalformedInput(storeMessages.checksumDoesNot({ what }));
}
