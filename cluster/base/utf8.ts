/**
 * UTF-8 codec for modules compiled without Node or DOM types. Short ASCII strings, such as most paths, use a
 * loop that is faster than the native call.
 */
import { assert } from './assert.ts';

// Every supported runtime has these classes; only their types are missing here.
declare class TextEncoder {
  encodeInto(source: string, destination: Uint8Array): { readonly read: number; readonly written: number };
}
declare class TextDecoder {
  decode(bytes: Uint8Array): string;
}

const encoder = new TextEncoder();
const decoder = new TextDecoder();
const shortBytesMax = 48;

/**
 * Size of a direct-mapped cache of short strings. Paths and identities recur in requests and log entries, and
 * a cache hit avoids an allocation.
 */
const cacheSize = 4_096;
const cache = new Array<string>(cacheSize).fill('');

/** A lone surrogate counts as U+FFFD (3 bytes). */
export function utf8ByteLength(text: string): number {
  let length = text.length;
  for (let i = 0; i < text.length; i += 1) {
    const unit = text.charCodeAt(i);
    if (unit < 0x80) continue;
    if (unit < 0x800) {
      length += 1;
      continue;
    }
    length += 2;
    if (isHighSurrogate(unit) && isLowSurrogate(text.charCodeAt(i + 1))) i += 1;
  }
  return length;
}

/** The caller must reserve `utf8ByteLength(text)` bytes. */
export function encodeUtf8Into(text: string, target: Uint8Array, offset: number): void {
  for (let i = 0; i < text.length; i += 1) {
    const unit = text.charCodeAt(i);
    if (unit >= 0x80) {
      const { read } = encoder.encodeInto(text.slice(i), target.subarray(offset + i));
      assert(read === text.length - i, 'buffer is too small for the string');
      return;
    }
    target[offset + i] = unit;
  }
}

/** Malformed sequences decode to U+FFFD. */
export function decodeUtf8(bytes: Uint8Array | null): string {
  return bytes === null ? '' : decodeUtf8Part(bytes, { start: 0, end: bytes.length });
}

/** `end` is exclusive. */
export function decodeUtf8Part(bytes: Uint8Array, part: { start: number; end: number }): string {
  const { start, end } = part;
  const length = end - start;
  if (length > shortBytesMax) return decoder.decode(bytes.subarray(start, end));
  let hash = length;
  for (let i = start; i < end; i += 1) {
    const byte = bytes[i] as number;
    if (byte >= 0x80) return decoder.decode(bytes.subarray(start, end));
    hash = Math.imul(hash ^ byte, 0x0100_0193);
  }
  const slot = (hash ^ (hash >>> 15)) & (cacheSize - 1);
  const cached = cache[slot] as string;
  if (equalsAscii(cached, bytes, part)) return cached;
  // Build the string in one call. Repeated concatenation would allocate a rope for every path.
  const units = new Array<number>(length);
  for (let i = 0; i < length; i += 1) units[i] = bytes[start + i] as number;
  const text = String.fromCharCode.apply(null, units);
  cache[slot] = text;
  return text;
}

export function encodeUtf8(text: string): Uint8Array {
  const bytes = new Uint8Array(utf8ByteLength(text));
  encodeUtf8Into(text, bytes, 0);
  return bytes;
}

function equalsAscii(
  text: string,
  bytes: Uint8Array,
  { start, end }: { start: number; end: number },
): boolean {
  if (text.length !== end - start) return false;
  for (let i = start; i < end; i += 1) if (text.charCodeAt(i - start) !== bytes[i]) return false;
  return true;
}

function isHighSurrogate(unit: number): boolean {
  return unit >= 0xd800 && unit <= 0xdbff;
}

function isLowSurrogate(unit: number): boolean {
  return unit >= 0xdc00 && unit <= 0xdfff;
}
