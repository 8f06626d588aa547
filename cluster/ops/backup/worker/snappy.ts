/**
 * Decodes Java's `SnappyOutputStream` format (`zookeeper.snapshot.compression.method=snappy`): a header, then
 * length-prefixed blocks (google/snappy, format_description.txt).
 * snappyjs 0.7 is unsuitable: it does not check the output length and loops forever on some corrupt blocks.
 */
import { MalformedInput } from '../../../base/bytes.ts';
import { backupMessages } from '../../../base/i18n/messages/backup.en.ts';

const magic = Buffer.from('\x82SNAPPY\0', 'latin1');
/** The magic and two version numbers. */
const headerBytes = 16;
/** Three compressed bytes expand to at most 64. */
const growthMax = 22;

/** Throws `MalformedInput`. */
export function unpackSnappy(packed: Buffer): Uint8Array {
  return Buffer.concat([...snappyBlocks(packed)]);
}

export function* snappyBlocks(packed: Buffer): Generator<Uint8Array, void> {
  const isHeaded = packed.length >= headerBytes && packed.subarray(0, magic.length).equals(magic);
  if (!isHeaded) throw new MalformedInput(backupMessages.notSnappy);
  for (let at = headerBytes; at < packed.length; ) {
    const length = at + 4 > packed.length ? -1 : packed.readInt32BE(at);
    const end = at + 4 + length;
    if (length < 0 || end > packed.length) throw new MalformedInput(backupMessages.snappyTruncated);
    yield unpackBlock(packed.subarray(at + 4, end));
    at = end;
  }
}

function unpackBlock(packed: Buffer): Uint8Array {
  const { value: length, next } = readLength(packed);
  if (length > packed.length * growthMax) throw damaged();
  const unpacked = new Uint8Array(length);
  let filled = 0;
  for (let at = next; at < packed.length; ) {
    const { from, count, after, isCopy } = readElement(packed, at);
    const start = isCopy ? filled - from : from;
    const source = isCopy ? unpacked : packed;
    const isThere = start >= 0 && (isCopy ? start < filled : after <= packed.length);
    if (!isThere || filled + count > length) throw damaged();
    // Copy byte by byte, because a back-reference may overlap its own output.
    for (let done = 0; done < count; done += 1) unpacked[filled + done] = source[start + done] as number;
    filled += count;
    at = after;
  }
  if (filled !== length) throw damaged();
  return unpacked;
}

interface Element {
  /** For a copy, `from` is the distance back in the output. For a literal, it is the input offset. */
  readonly isCopy: boolean;
  readonly from: number;
  readonly count: number;
  /** Input offset of the next element. */
  readonly after: number;
}

function readElement(packed: Buffer, at: number): Element {
  const tag = packed[at] as number;
  const size = tag >> 2;
  switch (tag & 3) {
    case 0: {
      const more = Math.max(0, size - 59);
      const count = 1 + (more === 0 ? size : littleEndian(packed, at + 1, more));
      const from = at + 1 + more;
      return { isCopy: false, from, count, after: from + count };
    }
    case 1: {
      const from = (tag >> 5) * 256 + littleEndian(packed, at + 1, 1);
      return copy({ from, count: 4 + (size & 7), after: at + 2 });
    }
    case 2:
      return copy({ from: littleEndian(packed, at + 1, 2), count: size + 1, after: at + 3 });
    default:
      return copy({ from: littleEndian(packed, at + 1, 4), count: size + 1, after: at + 5 });
  }
}

function copy(element: Omit<Element, 'isCopy'>): Element {
  return { isCopy: true, ...element };
}

function readLength(packed: Buffer): { readonly value: number; readonly next: number } {
  let value = 0;
  for (let at = 0; at < 5; at += 1) {
    const byte = littleEndian(packed, at, 1);
    value += (byte & 0x7f) * 2 ** (7 * at);
    if (byte < 0x80) return { value, next: at + 1 };
  }
  throw damaged();
}

function littleEndian(packed: Buffer, at: number, bytes: number): number {
  if (at + bytes > packed.length) throw damaged();
  return packed.readUIntLE(at, bytes);
}

function damaged(): MalformedInput {
  return new MalformedInput(backupMessages.snappyCorrupt);
}
