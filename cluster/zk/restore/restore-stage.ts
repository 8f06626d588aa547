/**
 * What came of a restore so far: replicated state like any other, although no client sees it. The
 * chunks are kept as they came, for images of the store; the tree that they make grows beside them, so
 * that putting it in place is the work of a moment.
 */
import { ByteReader, MalformedInput } from '../../base/bytes.ts';
import { storeMessages } from '../../base/i18n/messages/store.en.ts';
import type { Zxid } from '../../base/ids.ts';
import { restoreBytesMax } from '../../base/limits.ts';
import type { SharedAcl } from '../acl-cache.ts';
import { type RestorePart, readZnode, tags } from '../image-records.ts';
import { isSession } from '../owner.ts';
import { readAcl } from '../request-codec.ts';
import type { Tree } from '../tree.ts';
import { TreeLoader } from '../tree-loader.ts';
import type { LoadedZnode } from '../znode-fields.ts';
import { RestoreDigest } from './restore-digest.ts';

export class RestoreStage {
  readonly restore: Zxid;
  readonly chunks: Uint8Array[] = [];
  readonly digest = new RestoreDigest();
  /** Time of the entry that brought the last of it. */
  touchedMs: number;
  readonly #loader = new TreeLoader();
  readonly #acls: SharedAcl[] = [];
  #bytes = 0;

  constructor(restore: Zxid, touchedMs: number) {
    this.restore = restore;
    this.touchedMs = touchedMs;
  }

  /** Takes the next chunk in. Throws `MalformedInput`: then the whole is of no use any more. */
  push(records: Uint8Array): void {
    this.#bytes += records.length;
    if (this.#bytes > restoreBytesMax)
      throw new MalformedInput(storeMessages.treeMoreThan({ restoreBytesMax }));
    const kept = records.slice();
    this.digest.add(this.restore, { number: this.chunks.length, records: kept });
    this.chunks.push(kept);
    const reader = new ByteReader(kept);
    while (reader.remaining > 0) this.#readRecord(reader);
  }

  /** As it stands now, for an image of the store. */
  parts(): readonly RestorePart[] {
    const { restore, touchedMs } = this;
    const chunks = this.chunks.map((records) => ({ kind: 'chunk', records }) as const);
    return [{ kind: 'begun', restore, touchedMs }, ...chunks];
  }

  /** The tree that came. Throws `MalformedInput` when it lacks what every tree has. */
  finish(): Tree {
    this.#loader.check(() => false);
    return this.#loader.tree;
  }

  #readRecord(reader: ByteReader): void {
    const tag = reader.readUint8();
    if (tag === tags.acl) this.#acls.push(this.#loader.aclOf(readAcl(reader)));
    else if (tag === tags.znode) this.#add(readZnode(reader, (id) => this.#acl(id)));
    else throw new MalformedInput(storeMessages.recordKindIn({ tag }));
  }

  #add(znode: LoadedZnode): void {
    const { owner, czxid, mzxid, pzxid } = znode.fields;
    if (isSession(owner)) throw new MalformedInput(storeMessages.belongsSession({ path: znode.path }));
    // Clients take a zxid for a moment of this ensemble.
    if (Math.max(czxid, mzxid, pzxid) > this.restore)
      throw new MalformedInput(storeMessages.future({ path: znode.path }));
    this.#loader.add(znode);
  }

  #acl(id: number): SharedAcl {
    const acl = this.#acls[id];
    if (acl === undefined) throw new MalformedInput(storeMessages.unknownAcl({ id }));
    return acl;
  }
}
