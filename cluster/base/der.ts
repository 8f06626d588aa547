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
  readonly whole: Uint8Array;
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

/** Reads a sequence of consecutive values. */
export function readDer(bytes: Uint8Array): Result<readonly DerValue[], string> {
  const values: DerValue[] = [];
  for (let at = 0; at < bytes.length; ) {
    const short = bytes[at + 1] ?? 0;
    const longBytes = short < 128 ? 0 : short - 128;
    const start = at + 2 + longBytes;
    const length = bytes.subarray(at + 2, start).reduce((sum, byte) => sum * 256 + byte, 0);
    const end = start + (short < 128 ? short : length);
    if (longBytes > 4 || end > bytes.length) return fail(`truncated DER value at offset ${at}`);
    values.push({ tag: bytes[at] ?? 0, content: bytes.subarray(start, end), whole: bytes.subarray(at, end) });
    at = end;
  }
  return ok(values);
}
