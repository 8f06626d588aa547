/**
 * Removes the client addresses of the original servers from `/zookeeper/config` in a copied data file. A leader serves
 * that znode as its files have it, and a client such as Curator would then leave the rehearsal for those servers. No
 * length changes, and only a checksum that matched is computed again, so that a damaged file stays damaged.
 */
import {
  closeSync,
  createReadStream,
  createWriteStream,
  openSync,
  renameSync,
  rmSync,
  statSync,
  writeSync,
} from 'node:fs';
import { pipeline } from 'node:stream/promises';
import { createGzip } from 'node:zlib';
import { MalformedInput } from '#base/bytes.ts';
import { configPath } from '#base/path.ts';
import { draftOf } from '#engine/runtime/durable-file.ts';
import { readChunks, readRange } from '#engine/runtime/text-file.ts';
import { fileHeaderBytes, recordHeaderBytes } from '#zookeeper-files/format/txn-log.ts';
import { NativeAdler32 } from '#zookeeper-files/tree/native-adler32.ts';
import { snappyBlocks } from '#zookeeper-files/tree/snappy.ts';

/** A file is read in parts of this size, and no server list is longer. */
export const partBytes = 2 ** 20;
/** In a snapshot and in a `reconfig` transaction, the length of the value and the value follow this. */
const marker = Buffer.from(`\0\0\0${String.fromCharCode(configPath.length)}${configPath}`);
const sealEnd = Buffer.from('\0\0\0\u0001/');
/** The seals of a snapshot are within this distance of its end. */
const trailerBytes = 128;

interface Edit {
  readonly position: number;
  readonly bytes: Buffer;
}

/** The checksum of the bytes from `start` to `end` is stored in the four bytes at `position`. */
interface Checksum {
  readonly position: number;
  readonly start: number;
  readonly end: number;
}

/** Throws system errors. */
export async function removeClientAddresses(file: string, kind: 'snapshot' | 'log'): Promise<void> {
  if (/\.(?:gz|snappy)$/.test(file)) await editCompressed(file);
  else editFile(file, kind);
}

async function editCompressed(file: string): Promise<void> {
  const [plain, isCompressed] = [draftOf(file), file.endsWith('.gz')];
  const read = (position: number, length: number) => readRange(file, position, length);
  try {
    const content = isCompressed ? readChunks(file) : snappyBlocks(statSync(file).size, read);
    await pipeline(content, createWriteStream(plain, { mode: 0o600 }));
    if (!editFile(plain, 'snapshot')) return;
    if (isCompressed)
      return await pipeline(createReadStream(plain), createGzip({ level: 1 }), createWriteStream(file));
    // Muster has no Snappy encoder, and a server reads a snapshot in any format.
    renameSync(plain, file.replace(/\.snappy$/, ''));
    rmSync(file);
  } catch (failure) {
    // No server can load a file whose compression is damaged.
    if (!(failure instanceof MalformedInput)) throw failure;
  } finally {
    rmSync(plain, { force: true });
  }
}

/** Returns false if the file has no client address. */
function editFile(file: string, kind: 'snapshot' | 'log'): boolean {
  const edits = findMarkers(file).flatMap((at) => blankAddresses(file, at + marker.length) ?? []);
  if (edits.length === 0) return false;
  const matching = (kind === 'log' ? recordChecksums(file, edits) : seals(file)).filter((checksum) =>
    computeChecksum(file, checksum).equals(readRange(file, checksum.position, 4)),
  );
  const descriptor = openSync(file, 'r+');
  const write = ({ position, bytes }: Edit) => writeSync(descriptor, bytes, 0, bytes.length, position);
  try {
    for (const edit of edits) write(edit);
    // A later seal covers the earlier ones.
    for (const checksum of matching) write({ ...checksum, bytes: computeChecksum(file, checksum) });
  } finally {
    closeSync(descriptor);
  }
  return true;
}

function findMarkers(file: string): readonly number[] {
  const { size } = statSync(file);
  const positions: number[] = [];
  for (let start = 0; start < size; start += partBytes)
    positions.push(...positionsOf(marker, readRange(file, start, partBytes + marker.length - 1), start));
  return positions;
}

function* positionsOf(wanted: Buffer, part: Buffer, start: number): Generator<number> {
  for (let at = part.indexOf(wanted); at !== -1; at = part.indexOf(wanted, at + 1)) yield start + at;
}

/** Turns the part of each server line from its semicolon into empty lines. The value's length is at `position`. */
function blankAddresses(file: string, position: number): Edit | null {
  const header = readRange(file, position, 4);
  const length = header.length < 4 ? 0 : Math.max(0, Math.min(header.readInt32BE(), partBytes));
  const text = readRange(file, position + 4, length).toString('latin1');
  const blanked = text.replace(/(?<=^server\.\d+=[^;\n]*);.*/gm, (part) => '\n'.repeat(part.length));
  return blanked === text ? null : { position: position + 4, bytes: Buffer.from(blanked, 'latin1') };
}

/** A seal is a checksum in eight bytes, followed by `sealEnd`. */
function seals(file: string): readonly Checksum[] {
  const from = Math.max(8, statSync(file).size - trailerBytes);
  const ends = [...positionsOf(sealEnd, readRange(file, from, trailerBytes), from)];
  return ends.map((end) => ({ position: end - 4, start: 0, end: end - 8 }));
}

/** A record has a checksum in eight bytes, its length, its content and an end mark. */
function recordChecksums(file: string, edits: readonly Edit[]): readonly Checksum[] {
  const checksums: Checksum[] = [];
  for (let offset = fileHeaderBytes; offset < (edits.at(-1)?.position ?? 0); ) {
    const start = offset + recordHeaderBytes;
    const end = start + readRange(file, start - 4, 4).readInt32BE();
    // A server reads no further than this either.
    if (end <= start) break;
    if (edits.some(({ position }) => position >= start && position < end))
      checksums.push({ position: offset + 4, start, end });
    offset = end + 1;
  }
  return checksums;
}

function computeChecksum(file: string, { start, end }: Checksum): Buffer {
  const checksum = new NativeAdler32();
  for (let at = start; at < end; at += partBytes)
    checksum.push(readRange(file, at, Math.min(partBytes, end - at)));
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(checksum.value);
  return bytes;
}
