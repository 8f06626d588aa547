/**
 * Minimal DER (ITU-T X.690) reader. A member parses a certificate for every TLS connection, which would take
 * 1 ms with the certificate library.
 */
import { fail, ok, type Result } from './result.ts';

export const derTags = { utf8String: 0x0c, sequence: 0x30 } as const;

export interface DerValue {
  readonly tag: number;
  readonly content: Uint8Array;
  /** The complete encoding, including tag and length. */
  readonly encoded: Uint8Array;
}

/** Decodes an object identifier to dotted notation. */
export function readObjectId(content: Uint8Array): string {
  const arcs: number[] = [];
  let arc = 0;
  for (const byte of content) {
    arc = arc * 128 + (byte & 127);
    if (byte >= 128) continue;
    if (arcs.length === 0)
      arcs.push(Math.min(2, Math.floor(arc / 40)), arc - 40 * Math.min(2, Math.floor(arc / 40)));
    else arcs.push(arc);
    arc = 0;
  }
  return arcs.join('.');
}

/** Reads the value that starts at `offset`. */
export function readDerValue(bytes: Uint8Array, offset = 0): Result<DerValue, string> {
  const lengthByte = bytes[offset + 1] ?? 0;
  const longBytes = lengthByte < 128 ? 0 : lengthByte - 128;
  const start = offset + 2 + longBytes;
  const length = bytes.subarray(offset + 2, start).reduce((sum, byte) => sum * 256 + byte, 0);
  const end = start + (lengthByte < 128 ? lengthByte : length);
  if (longBytes > 4 || end > bytes.length) return fail(`truncated DER value at offset ${offset}`);
  const content = bytes.subarray(start, end);
  return ok({ tag: bytes[offset] ?? 0, content, encoded: bytes.subarray(offset, end) });
}

/** Reads a sequence of consecutive values. */
export function readDer(bytes: Uint8Array): Result<readonly DerValue[], string> {
  const values: DerValue[] = [];
  for (let offset = 0; offset < bytes.length; ) {
    const value = readDerValue(bytes, offset);
    if (!value.ok) return value;
    values.push(value.value);
    offset += value.value.encoded.length;
  }
  return ok(values);
}
