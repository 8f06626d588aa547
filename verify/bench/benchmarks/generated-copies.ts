/**
 * Writes the files of `writeGrownCopies` without servers, which would need hours for millions of znodes. `snapCount`
 * grows with the scale, so the files grow in size and not in number. Unlike real snapshots, these are not fuzzy.
 */

import { appendFileSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { crc32 } from 'node:zlib';
import { epochZxids } from '#api/history/log-ranges.ts';
import { ByteWriter } from '#base/bytes.ts';
import { createSeededRandom } from '#base/seeded-random.ts';
import { opcodes } from '#engine/store/wire/opcodes.ts';
import { serverDigestVersion } from '#zookeeper-files/format/server-digest.ts';
import { fileHeaderBytes } from '#zookeeper-files/format/txn-log.ts';
import { created, txn, txnLog } from '#zookeeper-files/format/write-txn.ts';
import { epochFiles } from '#zookeeper-files/input/data-files.ts';
import { NativeAdler32 } from '#zookeeper-files/tree/native-adler32.ts';
import { childrenEach, copiesIn, parents, valueBytes } from './large-copies.ts';

interface Znode {
  readonly path: string;
  readonly data: string;
  readonly zxid: number;
  pzxid: number;
  children: number;
}

const paddingBytes = txnLog().length - fileHeaderBytes;
const timeOf = (zxid: number) => zxid && Date.UTC(2025, 0) + Math.floor((zxid - epochZxids) / 10);
const newZnode = (path: string, zxid = 0): Znode => ({
  path,
  data: ''.padEnd(zxid && valueBytes, path),
  zxid,
  pzxid: zxid,
  children: 0,
});
const scratch = Buffer.alloc(1_024);

/** The version is 0, so together with the child counter it is one 64-bit number. */
function digestOf({ path, data, zxid, pzxid, children }: Znode): number {
  let at = scratch.write(path + data, 'latin1');
  for (const value of [zxid, zxid, pzxid, timeOf(zxid), timeOf(zxid), children, 0])
    at = scratch.writeUInt32BE(value >>> 0, scratch.writeUInt32BE(Math.floor(value / 2 ** 32), at));
  return crc32(scratch.subarray(0, scratch.writeUInt32BE(0, at)));
}

function encode(znodes: readonly Znode[]): Uint8Array {
  const writer = new ByteWriter(znodes.length * 220);
  for (const { path, data, zxid, pzxid, children } of znodes) {
    writer.writeString(path);
    writer.writeString(data);
    for (const value of [-1, zxid, zxid, timeOf(zxid), timeOf(zxid), children, 0]) writer.writeInt64(value);
    writer.writeInt32(0);
    writer.writeInt64(pzxid);
  }
  return writer.finish();
}

class GrowingTree {
  zxid = epochZxids;
  readonly #root = newZnode('');
  readonly #subtrees = [
    encode(['/zookeeper', '/zookeeper/config', '/zookeeper/quota'].map((path) => newZnode(path))),
  ];
  #digest = BigInt(digestOf(this.#root) + digestOf(newZnode('/zookeeper')));

  /** Returns the records for the log. */
  addSubtree(path: string): Uint8Array {
    const parent = newZnode(path, this.zxid + 1);
    const children = Array.from({ length: childrenEach }, (_, index) =>
      newZnode(`${path}/child-${index}`, parent.zxid + index + 1),
    );
    const log = txnLog(
      this.#create(parent, this.#root),
      ...children.map((child) => this.#create(child, parent)),
    );
    this.#subtrees.push(encode([parent, ...children]));
    return log.subarray(fileHeaderBytes, -paddingBytes);
  }

  writeSnapshot(folder: string): void {
    const checksum = new NativeAdler32();
    const append = (bytes: Uint8Array) => {
      checksum.push(bytes);
      appendFileSync(join(folder, `snapshot.${this.zxid.toString(16)}`), bytes);
    };
    const appendHex = (text: string) => append(Buffer.from(text, 'hex'));
    const int64 = (value: number | bigint) => value.toString(16).padStart(16, '0');
    const slash = '000000012f';
    // The header, and no sessions or ACLs.
    appendHex(`5a4b534e00000002ffffffffffffffff${int64(0)}`);
    for (const part of [encode([this.#root]), ...this.#subtrees]) append(part);
    for (const sealed of [slash, `${int64(this.zxid)}0000000${serverDigestVersion}${int64(this.#digest)}`]) {
      appendHex(sealed);
      appendHex(int64(checksum.value) + slash);
    }
  }

  #create(znode: Znode, parent: Znode): Uint8Array {
    const { path, data, zxid } = znode;
    const before = digestOf(parent);
    [this.zxid, parent.pzxid, parent.children] = [zxid, zxid, parent.children + 1];
    this.#digest += BigInt(digestOf(parent) - before + digestOf(znode));
    const body = (writer: ByteWriter) => {
      created(path, { data, childrenCreated: parent.children })(writer);
      writer.writeInt32(serverDigestVersion);
      writer.writeBytes(scratch.subarray(0, scratch.writeBigUInt64BE(this.#digest)));
    };
    return txn(zxid, opcodes.create, body, { timeMs: timeOf(zxid) });
  }
}

export function generateCopies(folder: string, scale: number): void {
  const [tree, random, draft] = [new GrowingTree(), createSeededRandom('copies'), `${folder}.draft`];
  rmSync(draft, { recursive: true, force: true });
  const servers = copiesIn(draft).map((copy, index) => {
    const files = join(copy, 'version-2');
    mkdirSync(files, { recursive: true });
    writeFileSync(join(copy, 'myid'), `${index + 1}\n`);
    for (const name of epochFiles) writeFileSync(join(files, name), '1');
    return { files, logs: [] as string[], nextSnapshot: 0 };
  });
  for (let parent = 0; parent < parents * scale; parent += 1) {
    for (const server of servers.filter(({ nextSnapshot }) => nextSnapshot <= parent)) {
      tree.writeSnapshot(server.files);
      server.nextSnapshot = parent + (50 + random.below(50)) * scale;
      server.logs.unshift(join(server.files, `log.${(tree.zxid + 1).toString(16)}`));
      writeFileSync(`${server.logs[0]}`, txnLog().subarray(0, fileHeaderBytes));
    }
    const records = tree.addSubtree(`/parent-${parent}`);
    for (const { logs } of servers) appendFileSync(`${logs[0]}`, records);
  }
  for (const log of servers.flatMap(({ logs }) => logs)) appendFileSync(log, Buffer.alloc(paddingBytes));
  renameSync(draft, folder);
}
