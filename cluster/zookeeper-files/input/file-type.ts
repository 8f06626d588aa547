/** Identifies a file by its first bytes, so that the wrong type is rejected early with specific advice. */

import { previewText } from '#base/text-format.ts';
import { readChunks } from '#engine/runtime/text-file.ts';
import { backupMessages } from '#i18n/messages/backup.en.ts';

export const notASnapshot = {
  archive: backupMessages.fileIsArchive,
  log: backupMessages.fileIsTransactionLog,
  jsonArray: backupMessages.fileIsJsonArray,
  text: backupMessages.fileIsText,
  empty: backupMessages.fileIsEmpty,
  unknown: backupMessages.unknownFileType,
} as const;

/** zip, bzip2, xz, Zstandard and 7-Zip. */
const archiveMagic = ['PK\x03\x04', 'BZh', '\xfd7zXZ', '\x28\xb5\x2f\xfd', '7z\xbc\xaf'];
const tarMagicOffset = 257;

export function dataTypeOf(head: Buffer): 'snapshot' | 'log' | null {
  const start = head.toString('latin1', 0, 8);
  if (start.startsWith('ZKSN') || start.startsWith('\x82SNAPPY')) return 'snapshot';
  return start.startsWith('ZKLG') ? 'log' : null;
}

/** A gzipped file has the type of its content. */
export async function fileTypeOf(file: string): Promise<'snapshot' | keyof typeof notASnapshot> {
  for await (const start of readChunks(file)) {
    const has = (magic: string, index = 0): boolean =>
      start.toString('latin1', index, index + magic.length) === magic;
    const type = dataTypeOf(start);
    if (type !== null) return type;
    const text = previewText(start.subarray(0, 512));
    const isBinary = text.includes('\0');
    if (archiveMagic.some((magic) => has(magic)) || (isBinary && has('ustar', tarMagicOffset)))
      return 'archive';
    if (isBinary) return 'unknown';
    return /^\s*\[\s*[{"\]]/.test(text) ? 'jsonArray' : 'text';
  }
  return 'empty';
}

/** The start of a Muster backup: gzip magic, deflate, FCOMMENT and FHCRC, no timestamp, unknown OS (RFC 1952). */
export const backupGzipHeader = Buffer.from([0x1f, 0x8b, 8, 0x12, 0, 0, 0, 0, 0, 255]);

export function hasBackupMagic(start: Uint8Array): boolean {
  return backupGzipHeader.equals(start.subarray(0, backupGzipHeader.length));
}
