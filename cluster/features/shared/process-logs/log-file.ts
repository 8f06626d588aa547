/** Reads one open log file in chunks, in either direction. */
import { createHash } from 'node:crypto';
import type { FileHandle } from 'node:fs/promises';
import { hasTimestamp, type LogRecord, parseRecords } from './parse-lines.ts';

/** The event loop runs between chunks. A longer entry is split into several. */
const chunkBytes = 64 * 1024;
/** Enough to hold the start of an entry in almost every log. */
const edgeBytes = 4 * 1024;
const fingerprintBytes = 64;
/** An unterminated last line is withheld for this long, because its remainder may follow. */
const partialLineMs = 1_000;

export interface LogFile {
  readonly handle: FileHandle;
  readonly member: number;
  /** Survives renaming. It includes the first bytes, because a new file can reuse the inode of a deleted one. */
  readonly id: string;
  readonly sizeBytes: number;
  readonly modifiedMs: number;
}

export async function inspectFile(handle: FileHandle, member: number): Promise<LogFile> {
  const { ino, size, mtimeMs } = await handle.stat();
  const [firstLine] = (await readBytes(handle, 0, fingerprintBytes)).toString('latin1').split('\n');
  const id = createHash('sha256').update(`${member} ${ino} ${firstLine}`).digest('hex').slice(0, 12);
  const file = { handle, member, id, sizeBytes: size, modifiedMs: Math.floor(mtimeMs) };
  if (Math.abs(Date.now() - mtimeMs) > partialLineMs) return file;
  const start = Math.max(0, size - chunkBytes);
  return { ...file, sizeBytes: start + (await readBytes(handle, start, size)).lastIndexOf(0x0a) + 1 };
}

/**
 * Returns the records that follow `start`, oldest first. With `search`, in lower case, a range that does not contain
 * it may be returned as one record without text.
 */
export async function readAfter(file: LogFile, start: number, search = ''): Promise<LogRecord[]> {
  const end = Math.min(file.sizeBytes, start + chunkBytes);
  const bytes = await readBytes(file.handle, start, end);
  const edge = lacks(bytes, search) ? parseRecords(bytes.subarray(-edgeBytes), end - edgeBytes, 0) : [];
  const last = edge.slice(1).findLast(hasTimestamp);
  if (last !== undefined) return [{ ...last, start, end: last.start, text: '' }];
  const records = parseRecords(bytes, start, file.modifiedMs);
  // The last record may continue in the next chunk.
  return end < file.sizeBytes && records.length > 1 ? records.slice(0, -1) : records;
}

/** Returns the records that precede `end`, oldest first. `search` is used as in `readAfter`. */
export async function readBefore(file: LogFile, end: number, search = ''): Promise<LogRecord[]> {
  const start = Math.max(0, end - chunkBytes);
  const bytes = await readBytes(file.handle, start, end);
  const edge = lacks(bytes, search) ? parseRecords(bytes.subarray(0, edgeBytes), start, 0) : [];
  const first = edge.slice(1).find(hasTimestamp);
  if (first !== undefined) return [{ ...first, end, text: '' }];
  const records = parseRecords(bytes, start, file.modifiedMs);
  // Lines before the first timestamp may belong to a record in the previous chunk.
  return start > 0 && records.length > 1
    ? records.slice(Math.max(1, records.findIndex(hasTimestamp)))
    : records;
}

/** The text of a JSON line is escaped, so it has to be parsed before it can be searched. */
function lacks(bytes: Buffer, search: string): boolean {
  if (search === '' || bytes.length < chunkBytes || search.includes('\n') || bytes.includes('{"at":'))
    return false;
  return !bytes.toString().toLowerCase().includes(search);
}

/** Finds the start of a record shortly before `timeMs` by binary search. */
export async function seekTime(file: LogFile, timeMs: number): Promise<number> {
  let low = 0;
  let high = file.sizeBytes;
  while (high - low > chunkBytes) {
    const middle = Math.floor((low + high) / 2);
    const record = (await readAfter(file, middle)).find(hasTimestamp);
    if (record !== undefined && record.at < timeMs) low = record.start;
    else high = middle;
  }
  return low;
}

async function readBytes(handle: FileHandle, start: number, end: number): Promise<Buffer> {
  if (end <= start) return Buffer.alloc(0);
  const { buffer, bytesRead } = await handle.read(Buffer.allocUnsafe(end - start), 0, end - start, start);
  return buffer.subarray(0, bytesRead);
}
