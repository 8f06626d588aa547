/**
 * Computes the tree digest that Apache ZooKeeper logs with each transaction (`DigestCalculator`, `AdHash`),
 * to verify that an import is complete.
 */
import { ByteWriter } from '../../../base/bytes.ts';
import { childPathOf, isWithin, systemPath } from '../../../base/path.ts';
import { statBytes, writeOwner } from '../snapshot-file/file-format.ts';
import type { ImportedTree } from './imported-tree.ts';

/** `DigestCalculator.DIGEST_VERSION`. */
export const serverDigestVersion = 2;

/** CRC-32 as in gzip. */
export type Crc32 = (bytes: Uint8Array) => number;

/** Returns an unsigned 64-bit sum. Excludes the server-local znodes below `/zookeeper`. */
export function serverDigest(imported: ImportedTree, crc32: Crc32): bigint {
  let sum = 0n;
  let parent = { row: 0, path: '' };
  imported.tree.visitAll((znode) => {
    const own = znode.parent;
    // Siblings are usually adjacent, and a path is slow to build.
    if (own !== null && own.row !== parent.row) parent = { row: own.row, path: own.path };
    if (own !== null && isWithin(parent.path, systemPath)) return;
    const path = own === null ? '' : childPathOf(parent.path, znode.name);
    const data = znode.peekData();
    const writer = new ByteWriter(4 + path.length + znode.dataLength + statBytes);
    writer.writeString(path);
    if (data !== null) writer.writeBytes(data);
    writer.writeInt64(znode.czxid);
    writer.writeInt64(znode.mzxid);
    writer.writeInt64(znode.pzxid);
    writer.writeInt64(znode.ctimeMs);
    writer.writeInt64(znode.mtimeMs);
    writer.writeInt32(znode.version);
    writer.writeInt32(znode.childrenCreated);
    writer.writeInt32(znode.aversion);
    writeOwner(writer, znode.owner, imported.toOriginalId);
    // The digest does not include the length of the path.
    sum += BigInt(crc32(writer.finish().subarray(4)));
  });
  return BigInt.asUintN(64, sum);
}
