/**
 * ZooKeeper's own snapshot files (`FileSnap`, `SerializeUtils`, `DataTree.serialize`), as 3.8 and 3.9
 * write and read them; everything is Jute, big-endian:
 *
 *   'ZKSN', version 2, database -1
 *   sessions: a count; id and timeout of each
 *   ACLs:     a count; number and list of each
 *   znodes:   path, data, ACL number, Stat as it is stored; '' is the root, a parent comes before its children
 *   '/'       ends them
 *   a seal:   Adler-32 of everything before it, and '/'
 *   a digest, and a seal   (from 3.6 on)
 *   the last zxid, and a seal   (from 3.9 on)
 */
import { type ByteReader, type ByteWriter, MalformedInput } from '../../base/bytes.ts';
import { storeMessages } from '../../base/i18n/messages/store.en.ts';
import type { SessionId } from '../../base/ids.ts';
import { containerOwner, isSession, isTtl, nobody, type Owner, ttlOf, ttlOwner } from '../owner.ts';

/** `ZKSN`. */
export const magic = 0x5a4b534e;
export const formatVersion = 2;

/** Ends the znodes, and every seal. */
export const endPath = '/';

/** `StatPersisted`. */
export const statBytes = 60;

const containerMark = 0x8000_0000;
/** `EphemeralType.TTL`: a byte of ones, two of zeros, and the time to live in 40 bits. */
const ttlMark = 0xff00_0000;

/** How a session is called in the file: another ensemble's ids have 64 bits. */
export type SessionName = (session: SessionId) => SessionId | bigint;

export function writeSessionId(writer: ByteWriter, name: SessionId | bigint): void {
  if (typeof name === 'number') {
    writer.writeInt64(name);
    return;
  }
  writer.writeUint32(Number(BigInt.asUintN(32, name >> 32n)));
  writer.writeUint32(Number(BigInt.asUintN(32, name)));
}

/** `ephemeralOwner`, of which the highest bits say what it is (`EphemeralType`). */
export function writeOwner(writer: ByteWriter, owner: Owner, nameOf: SessionName): void {
  const ttlMs = ttlOf(owner);
  if (isSession(owner)) {
    writeSessionId(writer, nameOf(owner));
  } else if (ttlMs === null) {
    writer.writeUint32(owner === containerOwner ? containerMark : 0);
    writer.writeUint32(0);
  } else {
    writer.writeUint32(ttlMark + Math.floor(ttlMs / 2 ** 32));
    writer.writeUint32(ttlMs % 2 ** 32);
  }
}

/** A `bigint`: the session of an ephemeral znode. Throws `MalformedInput`. */
export function readOwner(reader: ByteReader): Owner | bigint {
  const high = reader.readUint32();
  const low = reader.readUint32();
  if (high === 0 && low === 0) return nobody;
  if (high === containerMark && low === 0) return containerOwner;
  if (high < ttlMark) return wide(high, low);
  const ttlMs = (high - ttlMark) * 2 ** 32 + low;
  if (!isTtl(ttlMs)) throw new MalformedInput(storeMessages.znodeWithImpossible);
  return ttlOwner(ttlMs);
}

/** A 64-bit number, unsigned: an id of another ensemble, say. Throws `MalformedInput`. */
export function readWide(reader: ByteReader): bigint {
  return wide(reader.readUint32(), reader.readUint32());
}

function wide(high: number, low: number): bigint {
  return (BigInt(high) << 32n) | BigInt(low);
}
