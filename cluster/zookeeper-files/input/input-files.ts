/** Lists the files in the given paths, including those in gzip, tar and zip archives. Nothing is extracted. */

import { createReadStream } from 'node:fs';
import { readdir, realpath, stat } from 'node:fs/promises';
import { isAbsolute, join, relative, sep } from 'node:path';
import { pipeline, Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { isGzip } from '#base/magic-bytes.ts';
import { closeFile } from '#engine/runtime/text-file.ts';
import { errorText } from '#i18n/error.ts';
import type { DisplayText } from '#i18n/message.ts';
import { diagnosisMessages as messages } from '#i18n/messages/diagnosis.en.ts';
import { isText, isUnrelated } from './classify-file.ts';
import { tarEntries } from './tar-entries.ts';

export const inputLimits = {
  files: 10_000,
  archiveDepth: 3,
  /** A zip archive inside another archive, or on standard input, is read into memory. */
  bufferedZipBytes: 128 * 2 ** 20,
} as const;

export const standardInput = '-';

export interface Source {
  /** With `/` as the separator. A file in an archive is `ARCHIVE:PATH`. */
  readonly name: string;
  /** Null unless the bytes are those of a regular file. */
  readonly path: string | null;
  /** The first bytes. `chunks` includes them. */
  readonly head: Buffer;
  readonly chunks: AsyncIterable<Buffer>;
}

export interface SourceVisitor {
  /** May leave the file unread. */
  read(source: Source): Promise<void>;
  /** The file or its remainder cannot be read. */
  reject(name: string, reason: DisplayText): void;
  /** Counts bytes as they are stored, before decompression. */
  progress(bytes: number): void;
}

export interface InputFile {
  readonly name: string;
  readonly path: string;
  /** Null for standard input and pipes. */
  readonly sizeBytes: number | null;
}

/** Stops the reading. Every other error affects only the file that is being read. */
export class TooMuchInput extends Error {}

const headBytes = 512;
const leadingTextBytesMax = 64 * 1024;
const tarMagicOffset = 257;
const chunkBytes = 1024 * 1024;

export const inputName = (path: string, relativeTo: string | undefined): string =>
  (relativeTo === undefined || !isAbsolute(path) ? path : relative(relativeTo, path)).replaceAll(sep, '/');

/** Throws if one of `paths` is missing. */
export async function listFiles(
  paths: readonly string[],
  relativeTo: string | undefined,
  reject: SourceVisitor['reject'],
): Promise<readonly InputFile[]> {
  const files: InputFile[] = [];
  const visited = new Set<string>();
  const nameOf = (path: string) => inputName(path, relativeTo);
  const visit = async (path: string, isNamed: boolean): Promise<void> => {
    const stats = await stat(path);
    if (!stats.isFile() && !stats.isDirectory()) {
      // A named pipe comes from `<(command)`. One in a folder might never be written to.
      if (isNamed && stats.isFIFO()) files.push({ name: nameOf(path), path, sizeBytes: null });
      else reject(nameOf(path), messages.notRegularFile);
      return;
    }
    const real = await realpath(path);
    if (visited.has(real)) return;
    if (visited.add(real).size > inputLimits.files) throw new TooMuchInput();
    if (stats.isFile()) files.push({ name: nameOf(path), path, sizeBytes: stats.size });
    else
      for (const name of (await readdir(path)).sort())
        await rejectingFailure(nameOf(join(path, name)), reject, () => visit(join(path, name), false));
  };
  for (const path of new Set(paths)) {
    if (path === standardInput) files.push({ name: 'stdin', path, sizeBytes: null });
    else await visit(path, true);
  }
  return files;
}

export function readFile({ name, path, sizeBytes }: InputFile, visitor: SourceVisitor): Promise<void> {
  async function* chunks(): AsyncGenerator<Buffer> {
    // A large buffer for each of many small files would cost more than reading them.
    const highWaterMark = Math.min(chunkBytes, (sizeBytes ?? chunkBytes) + headBytes);
    const stored = path === standardInput ? null : createReadStream(path, { highWaterMark });
    try {
      for await (const chunk of stored ?? process.stdin) {
        visitor.progress(chunk.length);
        yield chunk;
      }
    } finally {
      if (stored !== null) await closeFile(stored);
    }
  }
  return unpack({ name, path: sizeBytes === null ? null : path, chunks: chunks() }, 0, visitor);
}

async function rejectingFailure(name: string, reject: SourceVisitor['reject'], read: () => Promise<void>) {
  try {
    await read();
  } catch (failure) {
    if (failure instanceof TooMuchInput) throw failure;
    reject(name, messages.unreadable({ problem: errorText(failure) }));
  }
}

const otherCompressions: Readonly<Record<string, RegExp>> = {
  bzip2: /^BZh\d1AY&SY/,
  xz: /^\xfd7zXZ/,
  zstd: /^\(\xb5\/\xfd/,
  '7z': /^7z\xbc\xaf/,
};

/** `depth` counts the enclosing archives. A gzip layer counts as an eighth of one, which limits those too. */
async function unpack(input: Omit<Source, 'head'>, depth: number, visitor: SourceVisitor): Promise<void> {
  const iterator = input.chunks[Symbol.asyncIterator]();
  const { name } = input;
  await rejectingFailure(name, visitor.reject, async () => {
    const source = await peek(input, iterator, depth === 0 && !isUnrelated(name));
    const start = source.head.toString('latin1');
    const [format] = Object.entries(otherCompressions).find(([, magic]) => magic.test(start)) ?? [];
    const isCompressed = isGzip(source.head) && !/(?:^|[/:])snapshot\.[\da-f]+\.gz$/.test(name);
    const isZip = start.startsWith('PK\x03\x04') && !name.endsWith('.jar');
    const isTar = start.startsWith('ustar', tarMagicOffset);
    if (format !== undefined) visitor.reject(name, messages.otherCompression({ format }));
    else if (!isCompressed && !isZip && !isTar) await visitor.read(source);
    else if (depth >= inputLimits.archiveDepth + (isCompressed ? 1 : 0))
      visitor.reject(name, messages.nestedTooDeeply({ limit: inputLimits.archiveDepth }));
    else if (isCompressed)
      await unpack({ name, path: null, chunks: gunzip(source.chunks) }, depth + 1 / 8, visitor);
    else
      for await (const entry of isZip ? zipEntries(source, visitor) : tarFiles(source, visitor))
        await unpack({ ...entry, name: `${name}:${entry.name}`, path: null }, Math.floor(depth) + 1, visitor);
  });
  await iterator.return?.();
}

async function peek(
  input: Omit<Source, 'head'>,
  iterator: AsyncIterator<Buffer>,
  skipsText: boolean,
): Promise<Source> {
  const first: Buffer[] = [];
  for (let size = 0; size < headBytes + (skipsText ? leadingTextBytesMax : 0); ) {
    const { done, value } = await iterator.next();
    if (done) break;
    first.push(value);
    size += value.length;
  }
  const start = Buffer.concat(first);
  const offset = skipsText ? archiveOffset(start.subarray(0, leadingTextBytesMax)) : 0;
  async function* chunks(): AsyncGenerator<Buffer> {
    if (start.length > 0) yield start.subarray(offset);
    for (let next = await iterator.next(); !next.done; next = await iterator.next()) yield next.value;
  }
  const head = start.subarray(offset, offset + headBytes);
  return { name: input.name, path: offset === 0 ? input.path : null, head, chunks: chunks() };
}

/** A shell startup file can print text before an archive that is sent over SSH. Returns the length of that text. */
function archiveOffset(start: Buffer): number {
  const offsets = [
    start.indexOf('\x1f\x8b\x08', 0, 'latin1'),
    ...['ustar\0', 'ustar  \0'].map((magic) => start.indexOf(magic) - tarMagicOffset),
  ];
  const [offset = 0] = offsets.filter((at) => at >= 0).sort((a, b) => a - b);
  return isText(start.toString('latin1', 0, offset)) ? offset : 0;
}

function gunzip(chunks: AsyncIterable<Buffer>): AsyncIterable<Buffer> {
  // The reader of the returned stream receives any error.
  return pipeline(Readable.from(chunks), createGunzip({ chunkSize: 256 * 1024 }), () => undefined);
}

type ArchiveEntry = Pick<Source, 'name' | 'chunks'>;

async function* tarFiles({ name, chunks }: Source, visitor: SourceVisitor): AsyncGenerator<ArchiveEntry> {
  for await (const entry of tarEntries(chunks)) {
    if (entry.kind === 'file') yield { name: entry.name, chunks: entry.chunks };
    else
      visitor.reject(
        `${name}:${entry.name}`,
        entry.kind === 'link' ? messages.archivedLink : messages.notRegularFile,
      );
  }
}

/** The file type in the upper bits of a zip entry's attributes. */
const symbolicLinkType = 0xa;

async function* zipEntries(source: Source, visitor: SourceVisitor): AsyncGenerator<ArchiveEntry> {
  const { fromBufferPromise, getFileNameLowLevel, openPromise } = await import('yauzl');
  const parts: Buffer[] = [];
  let sizeBytes = 0;
  // The list of entries is at the end of the archive.
  for await (const chunk of source.path === null ? source.chunks : []) {
    sizeBytes += chunk.length;
    if (sizeBytes > inputLimits.bufferedZipBytes) {
      visitor.reject(source.name, messages.zipTooLarge({ limit: inputLimits.bufferedZipBytes / 2 ** 20 }));
      return;
    }
    parts.push(chunk);
  }
  // When it decodes the names, the library refuses a whole archive for a name such as `../logs`.
  const options = { decodeStrings: false };
  const archive = await (source.path === null
    ? fromBufferPromise(Buffer.concat(parts), options)
    : openPromise(source.path, options));
  for await (const entry of archive.eachEntry()) {
    const name = getFileNameLowLevel(
      entry.generalPurposeBitFlag,
      entry.fileNameRaw,
      entry.extraFields,
      false,
    ).replace(/(?<=^|\/)\.{0,2}\//g, '');
    if (name === '' || name.endsWith('/')) continue;
    if (entry.isEncrypted()) visitor.reject(`${source.name}:${name}`, messages.encrypted);
    else if (entry.externalFileAttributes >>> 28 === symbolicLinkType)
      visitor.reject(`${source.name}:${name}`, messages.archivedLink);
    else yield { name, chunks: await archive.openReadStreamPromise(entry) };
    if (source.path !== null) visitor.progress(entry.compressedSize);
  }
}
