/** Recognizes the content of a snapshot or a transaction log in another file, which may be an archive. */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { gunzipSync, inflateRawSync } from 'node:zlib';
import { isGzip } from '#base/magic-bytes.ts';

/** The start of a file's data, and its length and hash. A log that has grown since still begins with the same data. */
export interface Fingerprint {
  readonly head: Buffer;
  readonly length: number;
  readonly hash: string;
}

const logHeaderBytes = 16;
const headBytes = 64;
const contentBytesMax = 256 * 1024 ** 2;
const decompressTimeoutMs = 10_000;
const zipEntry = Buffer.from('504b0304', 'hex');
/** By the first bytes of a file: the programs for the formats that Node cannot read. */
const decompressors = { '425a68': 'bzip2', fd377a585a: 'xz', '28b52ffd': 'zstd' };

const hashOf = (bytes: Uint8Array) => createHash('sha256').update(bytes).digest('base64');

/** Null if the file has no data beyond a header. ZooKeeper pads a log with zeros, which are not data. */
export function fingerprintOf(path: string): Fingerprint | null {
  const bytes = readBytes(path) ?? Buffer.alloc(0);
  let length = bytes.length;
  while (length > 0 && bytes[length - 1] === 0) length -= 1;
  if (length <= logHeaderBytes) return null;
  const data = bytes.subarray(0, length);
  return { head: Buffer.from(data.subarray(0, headBytes)), length, hash: hashOf(data) };
}

/** A tar file has the bytes of its members in one piece, so it needs no parsing. */
export function contains(content: Buffer, { head, length, hash }: Fingerprint): boolean {
  for (let at = content.indexOf(head); at !== -1; at = content.indexOf(head, at + 1))
    if (hashOf(content.subarray(at, at + length)) === hash) return true;
  return false;
}

/** The file itself, and what it decompresses to. Empty if it cannot be read. */
export function contentsOf(path: string): readonly Buffer[] {
  const bytes = readBytes(path);
  if (bytes === null) return [];
  if (isGzip(bytes)) return unlessDamaged(() => gunzipSync(bytes, { maxOutputLength: contentBytesMax }));
  if (bytes.subarray(0, 4).equals(zipEntry)) return [bytes, ...inflateEntries(bytes)];
  const magic = bytes.toString('hex', 0, 8);
  const program = Object.entries(decompressors).find(([start]) => magic.startsWith(start))?.[1];
  if (program === undefined) return [bytes];
  const { status, stdout } = spawnSync(program, ['-dc'], {
    input: bytes,
    maxBuffer: contentBytesMax,
    timeout: decompressTimeoutMs,
  });
  return status === 0 ? [stdout] : [];
}

/** Each entry has a header of 30 bytes, which ends with the lengths of the two fields that precede the data. */
function inflateEntries(zip: Buffer): readonly Buffer[] {
  const entries: Buffer[] = [];
  let bytesLeft = contentBytesMax;
  for (let at = 0; at !== -1 && at + 30 <= zip.length && bytesLeft > 0; at = zip.indexOf(zipEntry, at + 1)) {
    const data = zip.subarray(at + 30 + zip.readUInt16LE(at + 26) + zip.readUInt16LE(at + 28));
    for (const entry of unlessDamaged(() => inflateRawSync(data, { maxOutputLength: bytesLeft }))) {
      entries.push(entry);
      bytesLeft -= entry.length;
    }
  }
  return entries;
}

/** A damaged or unfinished archive holds no copy. */
function unlessDamaged(decompress: () => Buffer): readonly Buffer[] {
  try {
    return [decompress()];
  } catch (failure) {
    if (/^(?:Z_|ERR_BUFFER_TOO_LARGE)/.test((failure as NodeJS.ErrnoException).code ?? '')) return [];
    throw failure;
  }
}

/** The operator may remove a file or its permissions at any time. */
function readBytes(path: string): Buffer | null {
  try {
    return statSync(path).size > contentBytesMax ? null : readFileSync(path);
  } catch (failure) {
    if ((failure as NodeJS.ErrnoException).syscall === undefined) throw failure;
    return null;
  }
}
