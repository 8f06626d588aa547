/**
 * Stores a backup's extra sections in the extra fields of empty gzip members (RFC 1952, 2.3.1.1), which gzip
 * tools skip.
 */
import { gunzipSync, gzipSync } from 'node:zlib';
import { MalformedInput } from '../../base/bytes.ts';
import { backupMessages } from '../../base/i18n/messages/backup.en.ts';
import { InputTooLarge } from '../../base/text-format.ts';

export interface Extras {
  /** Store image of the replicated state without its znodes. Null in a tree-only backup. */
  readonly state: Uint8Array | null;
  /** Encoded log entries since the previous backup. */
  readonly journal: Uint8Array | null;
}

/** Second byte of the subfield IDs `Ms` and `Mj`. */
const marks = { state: 0x73, journal: 0x6a } as const;
const ours = 0x4d;
/** An extra field has a 16-bit length, which includes the subfield header. */
const pieceBytesMax = 65_000;
/** Magic, deflate, FEXTRA, no timestamp, unknown OS. */
const head = Buffer.from([0x1f, 0x8b, 8, 4, 0, 0, 0, 0, 0, 255]);
const empty = Buffer.from([3, 0, 0, 0, 0, 0, 0, 0, 0, 0]);
/** Field length, subfield ID, subfield length. */
const fieldHeadBytes = 2 + 2 + 2;
/** Limit per decompressed section: four times the largest journal payload that a backup stores. */
const sectionBytesMax = 1024 * 1024 * 1024;

export function encodeExtras({ state, journal }: Extras): Uint8Array {
  return Buffer.concat([...membersOf(marks.state, state), ...membersOf(marks.journal, journal)]);
}

/** Throws `MalformedInput`. */
export function decodeExtras(bytes: Buffer, bytesMax = sectionBytesMax): Extras {
  const pieces = new Map<number, Buffer[]>();
  for (let at = 0; at < bytes.length; ) {
    const data = at + head.length + fieldHeadBytes;
    if (data > bytes.length || !bytes.subarray(at, at + head.length).equals(head)) throw broken();
    const mark = bytes.readUInt8(data - 3);
    const end = data + bytes.readUInt16LE(data - 2);
    if (end + empty.length > bytes.length) throw broken();
    pieces.set(mark, [...(pieces.get(mark) ?? []), bytes.subarray(data, end)]);
    at = end + empty.length;
  }
  return { state: joined(pieces.get(marks.state), bytesMax), journal: joined(pieces.get(marks.journal), bytesMax) };
}

function* membersOf(mark: number, bytes: Uint8Array | null): Generator<Uint8Array, void> {
  if (bytes === null) return;
  const packed = gzipSync(bytes);
  for (let at = 0; at < packed.length; at += pieceBytesMax) {
    const piece = packed.subarray(at, at + pieceBytesMax);
    const field = Buffer.alloc(fieldHeadBytes);
    field.writeUInt16LE(piece.length + 4);
    field.writeUInt8(ours, 2);
    field.writeUInt8(mark, 3);
    field.writeUInt16LE(piece.length, 4);
    yield* [head, field, piece, empty];
  }
}

function joined(pieces: readonly Buffer[] | undefined, bytesMax: number): Uint8Array | null {
  if (pieces === undefined) return null;
  try {
    return gunzipSync(Buffer.concat(pieces), { maxOutputLength: bytesMax });
  } catch (error) {
 throw error instanceof RangeError ? new InputTooLarge(bytesMax) : broken();
  }
}

function broken(): MalformedInput {
  return new MalformedInput(backupMessages.extrasCorrupt);
}
