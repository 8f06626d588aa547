/**
 * Reads a tar archive in the ustar, GNU or pax format. ZooKeeper preallocates its transaction logs, so `tar -S` and
 * the `tar` of macOS store them as sparse files, which the tar libraries for Node return without their holes.
 */

export type TarEntry =
  | {
      readonly kind: 'file';
      readonly name: string;
      readonly chunks: AsyncIterable<Buffer>;
      permissions(): { readonly mode: number; readonly uid: number; readonly gid: number };
    }
  | { readonly kind: 'link' | 'special'; readonly name: string };

/** The records of pax headers and GNU long names, in order. A name can occur several times. */
type Attributes = readonly (readonly [name: string, value: string])[];

const blockBytes = 512;
const metadataBytesMax = 8 * 2 ** 20;
const holeChunkBytes = 2 ** 20;

class ByteReader {
  position = 0;
  readonly #source: AsyncIterator<Buffer>;
  #unread: Buffer = Buffer.alloc(0);

  constructor(chunks: AsyncIterable<Buffer>) {
    this.#source = chunks[Symbol.asyncIterator]();
  }

  async *stream(size: number): AsyncGenerator<Buffer> {
    for (const end = this.position + size; this.position < end; ) yield await this.#next(end - this.position);
  }

  async read(size: number): Promise<Buffer> {
    if (size > metadataBytesMax) throw new Error('a tar header is too large');
    const parts: Buffer[] = [];
    for await (const part of this.stream(size)) parts.push(part);
    return Buffer.concat(parts);
  }

  async skipTo(position: number): Promise<void> {
    while (this.position < position) await this.#next(position - this.position);
  }

  /** Reading to the end also verifies the checksum of an enclosing gzip stream. */
  async hasMore(): Promise<boolean> {
    while (this.#unread.length === 0) {
      const { done, value } = await this.#source.next();
      if (done) return false;
      this.#unread = value;
    }
    return true;
  }

  async #next(sizeMax: number): Promise<Buffer> {
    if (!(await this.hasMore())) throw new Error('the tar archive is truncated');
    const part = this.#unread.subarray(0, sizeMax);
    this.#unread = this.#unread.subarray(part.length);
    this.position += part.length;
    return part;
  }
}

/** Omits directories. The caller may leave a file unread, but cannot read it after asking for the next entry. */
export async function* tarEntries(chunks: AsyncIterable<Buffer>): AsyncGenerator<TarEntry> {
  const reader = new ByteReader(chunks);
  let attributes: Attributes = [];
  for (let header = await readHeader(reader); header !== null; header = await readHeader(reader)) {
    const type = textAt(header, 156, 1) || '0';
    const named = new Map('xLgK'.includes(type) ? [] : attributes);
    const gnuMap = type === 'S' ? await readGnuMap(header, reader) : null;
    const size = '123456'.includes(type) ? 0 : checked(Number(named.get('size') ?? numberAt(header, 124)));
    const end = reader.position + size;
    if (type === 'x') attributes = parsePax(await reader.read(size));
    else if (type === 'L') attributes = [['path', textAt(await reader.read(size), 0, size)]];
    else if (!'gK'.includes(type)) {
      yield* entryOf({ header, type, attributes, gnuMap, end }, reader);
      attributes = [];
    }
    await reader.skipTo(Math.ceil(end / blockBytes) * blockBytes);
  }
}

interface Member {
  readonly header: Buffer;
  readonly type: string;
  readonly attributes: Attributes;
  readonly gnuMap: readonly number[] | null;
  /** The position in the archive at which its data ends. */
  readonly end: number;
}

function* entryOf(member: Member, reader: ByteReader): Generator<TarEntry> {
  const { header, type, attributes, gnuMap, end } = member;
  const named = new Map(attributes);
  const prefix = textAt(header, 257, 6) === 'ustar' ? textAt(header, 345, 155) : '';
  const stored = [prefix, textAt(header, 0, 100)].filter(Boolean).join('/');
  const name = (named.get('GNU.sparse.name') ?? named.get('path') ?? stored).replace(/^\.\//, '');
  const fullSize =
    gnuMap === null
      ? (named.get('GNU.sparse.realsize') ?? named.get('GNU.sparse.size'))
      : numberAt(header, 483);
  if (type === '5' || name.endsWith('/')) return;
  const shortNumberAt = (start: number) => Number.parseInt(textAt(header, start, 8), 8) || 0;
  const permissions = () => ({ mode: shortNumberAt(100), uid: shortNumberAt(108), gid: shortNumberAt(116) });
  if (!'07S'.includes(type)) yield { kind: '12'.includes(type) ? 'link' : 'special', name };
  else if (fullSize === undefined)
    yield { kind: 'file', name, permissions, chunks: reader.stream(end - reader.position) };
  else
    yield { kind: 'file', name, permissions, chunks: withHoles(member, checked(Number(fullSize)), reader) };
}

/** Null at the end. Blocks of zeros end an archive, but another archive may have been appended to it. */
async function readHeader(reader: ByteReader): Promise<Buffer | null> {
  do {
    const header = await reader.read(blockBytes);
    if (header.every((byte) => byte === 0)) continue;
    const sum = header.reduce((total, byte, index) => total + (index >= 148 && index < 156 ? 0x20 : byte), 0);
    if (sum !== Number.parseInt(textAt(header, 148, 8), 8))
      throw new Error('a tar header has a wrong checksum');
    return header;
  } while (await reader.hasMore());
  return null;
}

function textAt(bytes: Buffer, start: number, length: number): string {
  return bytes.toString('utf8', start, start + length).split('\0', 1)[0] ?? '';
}

/** A field of twelve bytes is octal text, or binary if its first bit is set. */
function numberAt(bytes: Buffer, start: number): number {
  const isBinary = bytes.readUInt8(start) >= 0x80;
  return isBinary
    ? Number(bytes.readBigUInt64BE(start + 4))
    : Number(`0o0${textAt(bytes, start, 12).trim()}`);
}

function checked(size: number): number {
  if (!Number.isSafeInteger(size) || size < 0) throw new Error('a tar header has an invalid size or offset');
  return size;
}

/** Each record is `LENGTH NAME=VALUE` and a line feed. */
function parsePax(bytes: Buffer): Attributes {
  const records: [string, string][] = [];
  for (let start = 0; start < bytes.length; ) {
    const length = Number.parseInt(textAt(bytes, start, 12), 10);
    const [, name, value = ''] =
      /^\d+ ([^=]+)=(.*)\n$/s.exec(bytes.toString('utf8', start, start + length)) ?? [];
    if (name === undefined) throw new Error('a pax header is invalid');
    records.push([name, value]);
    start += length;
  }
  return records;
}

/** A map alternates the offset and the length of each stored part. The GNU format continues it in further blocks. */
async function readGnuMap(header: Buffer, reader: ByteReader): Promise<readonly number[]> {
  const map: number[] = [];
  for (let fields = header.subarray(386, 483); map.length * 12 < metadataBytesMax; ) {
    for (let start = 0; start + 12 < fields.length && fields[start] !== 0; start += 12)
      map.push(numberAt(fields, start));
    if (fields.at(-1) === 0) return map;
    fields = (await reader.read(blockBytes)).subarray(0, 505);
  }
  throw new Error('the map of a sparse file is too large');
}

/** Versions 0.0 and 0.1 store the map in attributes. Version 1.0 stores it before the data, one number on each line. */
async function readPaxMap({ attributes, end }: Member, reader: ByteReader): Promise<readonly number[]> {
  const listed = attributes.filter(([name]) => /^GNU\.sparse\.(?:map|offset|numbytes)$/.test(name));
  if (listed.length > 0) return listed.flatMap(([, value]) => value.split(',').map(Number));
  const lines = [''];
  for (const limit = Math.min(end, reader.position + metadataBytesMax); reader.position < limit; ) {
    lines.push(...`${lines.pop()}${await reader.read(blockBytes)}`.split('\n'));
    const count = 2 * checked(Number(lines[0]));
    if (lines.length > count + 1) return lines.slice(1, count + 1).map(Number);
  }
  throw new Error('the map of a sparse file is incomplete');
}

async function* withHoles(member: Member, fullSize: number, reader: ByteReader): AsyncGenerator<Buffer> {
  const map = [...(member.gnuMap ?? (await readPaxMap(member, reader))), fullSize, 0].map(checked);
  for (let index = 0, position = 0; index < map.length; index += 2) {
    const [offset = 0, length = 0] = map.slice(index, index + 2);
    if (offset < position || offset + length > fullSize || reader.position + length > member.end)
      throw new Error('the map of a sparse file does not match its data');
    for (; position < offset; position += holeChunkBytes)
      yield Buffer.alloc(Math.min(holeChunkBytes, offset - position));
    yield* reader.stream(length);
    position = offset + length;
  }
}
