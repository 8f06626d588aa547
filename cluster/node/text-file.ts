/** Reads a user's text file: UTF-8, or UTF-16 with a byte order mark; any line ends; optionally gzipped. */
import { isUtf8 } from 'node:buffer';
import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { encodingOf } from '../base/text-format.ts';

/** Returns the text with LF line ends; 0 is standard input. Throws with the cause. The limit also applies unpacked. */
export function readTextFile(file: string | 0, bytesMax: number): string {
  const stored = readBytes(file, bytesMax);
  const bytes =
    stored[0] === 0x1f && stored[1] === 0x8b ? gunzipSync(stored, { maxOutputLength: bytesMax }) : stored;
  const encoding = encodingOf(bytes);
  const isText = (part: Buffer) => isUtf8(part) && !part.includes(0);
  if (encoding === 'utf-8' && !isText(bytes)) {
    const line = bytes
      .toString('latin1')
      .split('\n')
      .findIndex((text) => !isText(Buffer.from(text, 'latin1')));
    throw new Error(`line ${line + 1} is not UTF-8 text; save the file as UTF-8`);
  }
  return new TextDecoder(encoding, { fatal: true }).decode(bytes).replace(/\r\n?/g, '\n');
}

function readBytes(file: string | 0, bytesMax: number): Buffer {
  const descriptor = file === 0 ? 0 : openSync(file, 'r');
  try {
    const { size } = fstatSync(descriptor);
    const buffer = Buffer.allocUnsafe(64 * 1024);
    const chunks: Buffer[] = [];
    // A pipe has no size, so the bytes read are counted as well.
    for (let total = 0; Math.max(size, total) <= bytesMax; ) {
      const length = readSync(descriptor, buffer);
      if (length === 0) return Buffer.concat(chunks);
      chunks.push(Buffer.from(buffer.subarray(0, length)));
      total += length;
    }
    throw new Error(`it is larger than ${bytesMax} bytes`);
  } finally {
    if (file !== 0) closeSync(descriptor);
  }
}
