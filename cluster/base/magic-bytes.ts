/** Detects compression and serialization formats by their magic bytes. */
import { decodeUtf8 } from './utf8.ts';

/** Formats that the browser can both decompress and compress. */
export type Compression = 'gzip' | 'zlib';

/** RFC 1952. `start` needs the first two bytes. */
export const isGzip = (start: Uint8Array): boolean => start[0] === 0x1f && start[1] === 0x8b;

/** A match is only a guess until decompression succeeds. */
export function detectCompression(bytes: Uint8Array): Compression | null {
  // A whole member has a header and a trailer, and deflate as its method.
  if (isGzip(bytes) && bytes.length >= 18 && bytes[2] === 0x08) return 'gzip';
  return looksLikeZlib(bytes) ? 'zlib' : null;
}

/** RFC 1950: a 32 KiB window and a header divisible by 31. Valid UTF-8 is excluded, as "x^" also matches. */
function looksLikeZlib(bytes: Uint8Array): boolean {
  const [first = 0, second = 0] = bytes;
  if (bytes.length < 8 || first !== 0x78 || (first * 256 + second) % 31 !== 0) return false;
  return decodeUtf8(bytes).includes('\ufffd');
}

const binaryFormats: readonly (readonly [string, readonly number[]])[] = [
  ['Zstandard', [0x28, 0xb5, 0x2f, 0xfd]],
  ['LZ4', [0x04, 0x22, 0x4d, 0x18]],
  ['Snappy', [0xff, 0x06, 0x00, 0x00, 0x73, 0x4e]],
  ['xz', [0xfd, 0x37, 0x7a, 0x58, 0x5a, 0x00]],
  ['bzip2', [0x42, 0x5a, 0x68]],
  ['Java', [0xac, 0xed, 0x00, 0x05]],
];

/** Names a recognized format that the console can only show as hex. */
export function detectBinaryFormat(bytes: Uint8Array): string | null {
  return binaryFormats.find(([, magic]) => magic.every((byte, at) => bytes[at] === byte))?.[0] ?? null;
}

export function hasOtherCompression(bytes: Uint8Array): boolean {
  return ![null, 'Java'].includes(detectBinaryFormat(bytes));
}
