/**
 * The WAL frame format. Each group commit is one frame, acknowledged atomically and synced before the next is
 * written. Recovery relies on this to distinguish a torn tail from corruption.
 *
 *   magic u32 │ offset u32 │ payload length u32 │ CRC-32C of the payload u32
 *   last index u64 │ last term u32 │ CRC-32C of the header u32
 *   payload: items
 *
 * The header includes its offset and has its own checksum, seeded per segment, so misplaced frames and client
 * data that resembles a frame are rejected. If only the payload is corrupt, the header still gives the
 * frame's length and the last entry that may have been acknowledged.
 */
import { ByteReader, ByteWriter, MalformedInput } from '#base/bytes.ts';
import { crc32c } from '#base/checksum.ts';
import { errorText } from '#i18n/error.ts';
import type { DisplayText } from '#i18n/message.ts';
import { walMessages } from '#i18n/messages/wal.en.ts';
import { estimateSize, type Item, readItems, readPoint, writeItem, writePoint } from './item.ts';
import type { LogPoint } from './point.ts';

export const frameHeaderBytes = 32;
const magic = 0x4d57_414c;
const lengthAt = 8;
const payloadChecksumAt = 12;
const lastAt = 16;
const headerChecksumAt = 28;

/** A segment's checksum seed and a byte offset in that segment. */
export interface FramePosition {
  readonly seed: number;
  readonly offset: number;
}

/** `last` is the log's last entry once this frame is appended. */
export function encodeFrame(items: readonly Item[], position: FramePosition, last: LogPoint): Uint8Array {
  const writer = new ByteWriter(frameHeaderBytes + estimateSize(items));
  writer.writeUint32(magic);
  writer.writeUint32(position.offset);
  for (let at = lengthAt; at < frameHeaderBytes; at += 4) writer.writeUint32(0);
  for (const item of items) writeItem(writer, item);
  const point = new ByteWriter(headerChecksumAt - lastAt);
  writePoint(point, last);
  const bytes = writer.written();
  bytes.set(point.finish(), lastAt);
  writer.patchInt32(lengthAt, bytes.length - frameHeaderBytes);
  writer.patchInt32(payloadChecksumAt, crc32c(bytes.subarray(frameHeaderBytes)) | 0);
  writer.patchInt32(headerChecksumAt, crc32c(bytes.subarray(0, headerChecksumAt), position.seed) | 0);
  return writer.finish();
}

export type FrameResult =
  | { readonly kind: 'whole'; readonly items: readonly Item[]; readonly last: LogPoint; readonly end: number }
  | {
      readonly kind: 'bad';
      readonly reason: DisplayText;
      /** `wasDurable` rules out a torn write, for example because later data follows the frame. */
      readonly proof: 'wasDurable' | 'none';
      /** Taken from the header, if that is intact. */
      readonly header: { readonly last: LogPoint; readonly end: number } | null;
      /** The offset of the next frame, or null if there is none. */
      readonly resume: number | null;
    };

/** `bytes` is the whole segment, and the offset must lie inside it. */
export function readFrame(bytes: Uint8Array, position: FramePosition): FrameResult {
  const header = readHeader(bytes, position);
  if (header === null) {
    const resume = findHeader(bytes, position);
    const proof = resume === null ? 'none' : 'wasDurable';
    return { kind: 'bad', reason: walMessages.invalidFrameHeader, proof, header: null, resume };
  }
  const start = position.offset + frameHeaderBytes;
  const end = start + header.length;
  const bad = (reason: DisplayText, proof: 'wasDurable' | 'none'): FrameResult => ({
    kind: 'bad',
    reason,
    proof,
    header: { last: header.last, end },
    resume: end < bytes.length ? end : null,
  });
  if (end > bytes.length) return bad(walMessages.frameTruncated, 'none');
  const payload = bytes.subarray(start, end);
  if (crc32c(payload) !== header.checksum) {
    const reason = walMessages.frameChecksumMismatch;
    return bad(reason, end < bytes.length ? 'wasDurable' : 'none');
  }
  try {
    return { kind: 'whole', items: readItems(new ByteReader(payload)), last: header.last, end };
  } catch (failure) {
    // The checksum matches, so an undecodable payload cannot be a torn write.
    if (failure instanceof MalformedInput) return bad(errorText(failure), 'wasDurable');
    throw failure;
  }
}

interface Header {
  readonly length: number;
  readonly checksum: number;
  readonly last: LogPoint;
}

/** Returns null if no valid header is at that position. */
export function readHeader(bytes: Uint8Array, { offset, seed }: FramePosition): Header | null {
  if (bytes.length - offset < frameHeaderBytes) return null;
  const reader = new ByteReader(bytes.subarray(offset, offset + frameHeaderBytes));
  if (reader.readUint32() !== magic || reader.readUint32() !== offset) return null;
  const checksum = crc32c(bytes.subarray(offset, offset + headerChecksumAt), seed);
  const stored = new ByteReader(bytes.subarray(offset + headerChecksumAt, offset + frameHeaderBytes));
  if (stored.readUint32() !== checksum) return null;
  return { length: reader.readUint32(), checksum: reader.readUint32(), last: readPoint(reader) };
}

/** Scans forward for the next valid header. If there is none, the bad frame may be the last write. */
function findHeader(bytes: Uint8Array, { offset, seed }: FramePosition): number | null {
  const first = magic >>> 24;
  for (let at = bytes.indexOf(first, offset + 1); at !== -1; at = bytes.indexOf(first, at + 1)) {
    if (readHeader(bytes, { offset: at, seed }) !== null) return at;
  }
  return null;
}
