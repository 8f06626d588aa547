/**
 * The backup file format: a gzipped ZooKeeper snapshot between sections that gzip tools skip.
 *
 *   empty gzip member:   the header, as fixed-length JSON in the comment field
 *   gzip member:         the snapshot
 *   empty gzip members:  Muster's own state and log entries (extra-fields.ts)
 *
 * `gunzip` yields the snapshot. ZooKeeper 3.6 and later can start from the file if it is named `snapshot.ZXID.gz`.
 */

import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { type FileHandle, open } from 'node:fs/promises';
import { pipeline } from 'node:stream/promises';
import { crc32, createGunzip, createGzip } from 'node:zlib';
import { z } from 'zod';
import { type BackupTitle, backupTitle } from '#api/recovery/backups.ts';
import { localizeProblem } from '#api/validation.ts';
import { assert } from '#base/assert.ts';
import { MalformedInput } from '#base/bytes.ts';
import { parseJson } from '#base/json.ts';
import { replaceFileWith } from '#engine/runtime/durable-file.ts';
import { errorText } from '#i18n/error.ts';
import type { DisplayText } from '#i18n/message.ts';
import { backupMessages } from '#i18n/messages/backup.en.ts';
import { backupHeaderKind } from '#migrations/data-folder.ts';
import { migrate } from '#migrations/migrate.ts';
import { backupGzipHeader, hasBackupMagic } from '#zookeeper-files/input/file-type.ts';
import { decodeExtras, type Extras, encodeExtras } from './extra-fields.ts';

const headerSchema = backupTitle.extend({
  format: z.literal(1),
  /** Compressed size. */
  snapshotBytes: z.number().int().nonnegative(),
  /** Covers everything after the header. */
  sha256: z.string().regex(/^[0-9a-f]{64}$/),
});
type FileHeader = z.infer<typeof headerSchema>;

/** An empty final block, followed by a zero CRC and length. */
const emptyGzipBody = Buffer.from([3, 0, 0, 0, 0, 0, 0, 0, 0, 0]);
const commentBytes = 2_048;
/** Bytes covered by the header CRC, including the comment's NUL terminator. */
const checkedBytes = backupGzipHeader.length + commentBytes + 1;
const headerBytes = checkedBytes + 2 + emptyGzipBody.length;

/** Throws `MalformedInput` if the file is not a backup, or a system error if it is unreadable. */
export async function readBackupHeader(path: string): Promise<BackupTitle> {
  const { format, snapshotBytes, sha256, ...header } = await readHeader(path);
  return header;
}

/** Streams the snapshot. A checksum mismatch throws `MalformedInput` only after the last chunk. */
export async function* readSnapshot(path: string): AsyncGenerator<Uint8Array, void> {
  const { sha256 } = await readHeader(path);
  const hash = createHash('sha256');
  const compressed = createReadStream(path, { start: headerBytes });
  compressed.on('data', (bytes) => hash.update(bytes));
  const plain = createGunzip({ chunkSize: 2 ** 18 });
  compressed.on('error', (failure) => plain.destroy(failure));
  try {
    for await (const bytes of compressed.pipe(plain)) yield bytes;
  } catch (failure) {
    throw isZlibFailure(failure) ? corruptBackup(errorText(failure)) : failure;
  } finally {
    compressed.destroy();
  }
  if (hash.digest('hex') !== sha256) throw corruptBackup(backupMessages.checksumMismatch);
}

/** Compares the file with the checksum in its header. Throws `MalformedInput` or a system error. */
export async function verifyChecksum(path: string): Promise<void> {
  const [{ sha256 }, hash] = [await readHeader(path), createHash('sha256')];
  for await (const bytes of createReadStream(path, { start: headerBytes })) hash.update(bytes);
  if (hash.digest('hex') !== sha256) throw corruptBackup(backupMessages.checksumMismatch);
}

/** Throws `MalformedInput` or a system error. */
export async function readExtras(path: string): Promise<Extras> {
  const { snapshotBytes } = await readHeader(path);
  const parts: Uint8Array[] = [];
  for await (const part of createReadStream(path, { start: headerBytes + snapshotBytes }))
    parts.push(part as Uint8Array);
  return decodeExtras(Buffer.concat(parts));
}

export interface BackupContent {
  readonly snapshot: AsyncIterable<Uint8Array> | Iterable<Uint8Array>;
  readonly extras: Extras;
  readonly title: BackupTitle;
}

/** Writes atomically and durably. Only the owner can read the file. */
export function writeBackup(path: string, content: BackupContent): Promise<void> {
  return replaceFileWith(path, async (draft) => {
    const file = await open(draft, 'w', 0o600);
    try {
      const written = await writeBody(file, content);
      const header = encodeHeader({ ...content.title, format: 1, ...written });
      await file.write(header, 0, header.length, 0);
    } finally {
      await file.close();
    }
  });
}

/** Leaves space for the header, which is written last. */
async function writeBody(
  file: FileHandle,
  { snapshot, extras }: BackupContent,
): Promise<Pick<FileHeader, 'snapshotBytes' | 'sha256'>> {
  const hash = createHash('sha256');
  let snapshotBytes = 0;
  await pipeline(snapshot, createGzip(), async (compressed: AsyncIterable<Uint8Array>) => {
    for await (const bytes of compressed) {
      hash.update(bytes);
      await file.write(bytes, 0, bytes.length, headerBytes + snapshotBytes);
      snapshotBytes += bytes.length;
    }
  });
  const rest = encodeExtras(extras);
  hash.update(rest);
  await file.write(rest, 0, rest.length, headerBytes + snapshotBytes);
  return { snapshotBytes, sha256: hash.digest('hex') };
}

function encodeHeader(header: FileHeader): Uint8Array {
  const json = JSON.stringify(header).replace(/[^ -~]/g, escapeCodeUnit);
  assert(json.length <= commentBytes, 'backup header is too long', { length: json.length });
  const checked = Buffer.concat([
    backupGzipHeader,
    Buffer.from(json.padEnd(commentBytes), 'latin1'),
    Buffer.of(0),
  ]);
  const checksum = Buffer.alloc(2);
  checksum.writeUInt16LE(crc32(checked) & 0xffff);
  return Buffer.concat([checked, checksum, emptyGzipBody]);
}

function escapeCodeUnit(unit: string): string {
  return `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
}

async function readHeader(path: string): Promise<FileHeader> {
  const bytes = await readHeaderBytes(path);
  const checked = bytes.subarray(0, checkedBytes);
  if (bytes.length < headerBytes || !hasBackupMagic(checked))
    throw new MalformedInput(backupMessages.notABackup);
  if (bytes.readUInt16LE(checkedBytes) !== (crc32(checked) & 0xffff))
    throw corruptBackup(backupMessages.headerCorrupt);
  return parseHeader(checked.toString('latin1', backupGzipHeader.length, checkedBytes - 1));
}

function parseHeader(text: string): FileHeader {
  const migrated = migrate(backupHeaderKind, parseJson(text));
  if (!migrated.ok) throw new MalformedInput(migrated.error.problem);
  const parsed = headerSchema.safeParse(migrated.value);
  if (parsed.success) return parsed.data;
  throw new MalformedInput(backupMessages.incompatibleVersion({ problem: localizeProblem(parsed.error) }));
}

async function readHeaderBytes(path: string): Promise<Buffer> {
  const file = await open(path, 'r');
  try {
    const { buffer, bytesRead } = await file.read(Buffer.alloc(headerBytes), 0, headerBytes, 0);
    return buffer.subarray(0, bytesRead);
  } finally {
    await file.close();
  }
}

function corruptBackup(problem: DisplayText): MalformedInput {
  return new MalformedInput(backupMessages.corrupt({ problem }));
}

function isZlibFailure(failure: unknown): failure is Error {
  const { code } = failure as NodeJS.ErrnoException;
  return failure instanceof Error && typeof code === 'string' && code.startsWith('Z_');
}
