/**
 * The backup file format: a gzipped ZooKeeper snapshot between sections that gzip tools skip.
 *
 *   empty gzip member:   the header, as fixed-length JSON in the comment field
 *   gzip member:         the snapshot
 *   empty gzip members:  Muster's own state and log entries (extra-fields.ts)
 *
 * `gunzip` yields the snapshot. Apache ZooKeeper can start from the file if it is named `snapshot.ZXID.gz`.
 */
import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { type FileHandle, open, rename, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { crc32, createGunzip, createGzip } from 'node:zlib';
import { z } from 'zod';
import { type BackupTitle, backupTitle } from '../../api/backups.ts';
import { assert } from '../../base/assert.ts';
import { MalformedInput } from '../../base/bytes.ts';
import { errorText } from '../../base/i18n/error.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import { backupMessages } from '../../base/i18n/messages/backup.en.ts';
import { syncFolder } from '../../supervisor/sync-folder.ts';
import { decodeExtras, type Extras, encodeExtras } from './extra-fields.ts';

const fileTitle = backupTitle.extend({
  format: z.literal(1),
  /** Compressed size. */
  snapshotBytes: z.number().int().nonnegative(),
  /** Covers everything after the header. */
  sha256: z.string().regex(/^[0-9a-f]{64}$/),
});
type FileTitle = z.infer<typeof fileTitle>;

/** Magic, deflate, FCOMMENT and FHCRC, no timestamp, unknown OS (RFC 1952). */
const gzipHead = Buffer.from([0x1f, 0x8b, 8, 0x12, 0, 0, 0, 0, 0, 255]);
/** An empty final block, followed by a zero CRC and length. */
const gzipEmpty = Buffer.from([3, 0, 0, 0, 0, 0, 0, 0, 0, 0]);
const commentBytes = 2_048;
/** Bytes covered by the header CRC, including the comment's NUL terminator. */
const checkedBytes = gzipHead.length + commentBytes + 1;
const titleBytes = checkedBytes + 2 + gzipEmpty.length;

export function beginsAsBackup(start: Uint8Array): boolean {
  return gzipHead.equals(start.subarray(0, gzipHead.length));
}

/** Throws `MalformedInput` if the file is not a backup, or a system error if it is unreadable. */
export async function readBackupTitle(path: string): Promise<BackupTitle> {
  const { format, snapshotBytes, sha256, ...title } = await readTitle(path);
  return title;
}

/** Streams the snapshot. A checksum mismatch throws `MalformedInput` only after the last chunk. */
export async function* readSnapshot(path: string): AsyncGenerator<Uint8Array, void> {
  const { sha256 } = await readTitle(path);
  const hash = createHash('sha256');
  const compressed = createReadStream(path, { start: titleBytes });
  compressed.on('data', (bytes) => hash.update(bytes));
  const plain = createGunzip();
  compressed.on('error', (failure) => plain.destroy(failure));
  try {
    for await (const bytes of compressed.pipe(plain)) yield bytes;
  } catch (failure) {
    throw isZlibFailure(failure) ? damaged(errorText(failure)) : failure;
  } finally {
    compressed.destroy();
  }
  if (hash.digest('hex') !== sha256) throw damaged(backupMessages.checksumMismatch);
}

/** Throws `MalformedInput` or a system error. */
export async function readExtras(path: string): Promise<Extras> {
  const { snapshotBytes } = await readTitle(path);
  const parts: Uint8Array[] = [];
  for await (const part of createReadStream(path, { start: titleBytes + snapshotBytes }))
    parts.push(part as Uint8Array);
  return decodeExtras(Buffer.concat(parts));
}

export interface BackupContent {
  readonly snapshot: AsyncIterable<Uint8Array> | Iterable<Uint8Array>;
  readonly extras: Extras;
  readonly title: BackupTitle;
}

/** Writes atomically and durably. Only the owner can read the file. */
export async function writeBackup(path: string, content: BackupContent): Promise<void> {
  const draft = `${path}.draft`;
  const file = await open(draft, 'w', 0o600);
  try {
    const written = await writeBody(file, content);
    const title = encodeTitle({ ...content.title, format: 1, ...written });
    await file.write(title, 0, title.length, 0);
    await file.sync();
  } catch (failure) {
    await file.close();
    await rm(draft, { force: true });
    throw failure;
  }
  await file.close();
  await rename(draft, path);
  syncFolder(dirname(path));
}

/** Leaves space for the header, which is written last. */
async function writeBody(
  file: FileHandle,
  { snapshot, extras }: BackupContent,
): Promise<Pick<FileTitle, 'snapshotBytes' | 'sha256'>> {
  const hash = createHash('sha256');
  let snapshotBytes = 0;
  await pipeline(snapshot, createGzip(), async (compressed: AsyncIterable<Uint8Array>) => {
    for await (const bytes of compressed) {
      hash.update(bytes);
      await file.write(bytes, 0, bytes.length, titleBytes + snapshotBytes);
      snapshotBytes += bytes.length;
    }
  });
  const rest = encodeExtras(extras);
  hash.update(rest);
  await file.write(rest, 0, rest.length, titleBytes + snapshotBytes);
  return { snapshotBytes, sha256: hash.digest('hex') };
}

function encodeTitle(title: FileTitle): Uint8Array {
  const json = JSON.stringify(title).replace(/[^ -~]/g, escaped);
  assert(json.length <= commentBytes, 'backup header is too long', { length: json.length });
  const checked = Buffer.concat([gzipHead, Buffer.from(json.padEnd(commentBytes), 'latin1'), Buffer.of(0)]);
  const sum = Buffer.alloc(2);
  sum.writeUInt16LE(crc32(checked) & 0xffff);
  return Buffer.concat([checked, sum, gzipEmpty]);
}

function escaped(unit: string): string {
  return `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
}

async function readTitle(path: string): Promise<FileTitle> {
  const bytes = await readStart(path);
  const checked = bytes.subarray(0, checkedBytes);
  if (bytes.length < titleBytes || !beginsAsBackup(checked))
    throw new MalformedInput(backupMessages.notABackup);
  if (bytes.readUInt16LE(checkedBytes) !== (crc32(checked) & 0xffff))
    throw damaged(backupMessages.headerCorrupt);
  return parseTitle(checked.toString('latin1', gzipHead.length, checkedBytes - 1));
}

function parseTitle(text: string): FileTitle {
  try {
    return fileTitle.parse(JSON.parse(text));
  } catch {
    throw new MalformedInput(backupMessages.incompatibleVersion);
  }
}

async function readStart(path: string): Promise<Buffer> {
  const file = await open(path, 'r');
  try {
    const { buffer, bytesRead } = await file.read(Buffer.alloc(titleBytes), 0, titleBytes, 0);
    return buffer.subarray(0, bytesRead);
  } finally {
    await file.close();
  }
}

function damaged(what: DisplayText): MalformedInput {
  return new MalformedInput(backupMessages.corrupt({ problem: what }));
}

function isZlibFailure(failure: unknown): failure is Error {
  const { code } = failure as NodeJS.ErrnoException;
  return failure instanceof Error && typeof code === 'string' && code.startsWith('Z_');
}
