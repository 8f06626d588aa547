/** Reads users' files, gzipped or not, within limits. Content errors are thrown as `MalformedInput`. */
import {
  closeSync,
  createReadStream,
  fstatSync,
  openSync,
  type ReadStream,
  readSync,
  statSync,
} from 'node:fs';
import { createGunzip, gunzipSync } from 'node:zlib';
import { MalformedInput } from '#base/bytes.ts';
import { isGzip } from '#base/magic-bytes.ts';
import { InputTooLarge, TextFileDecoder } from '#base/text-format.ts';
import { baseMessages } from '#i18n/messages/base.en.ts';

/** Returns the text with LF line ends; 0 is standard input. The limit also applies after decompression. */
export function readTextFile(file: string | 0, bytesMax: number): string {
  return new TextFileDecoder().decode(decompress(readBytes(file, bytesMax), bytesMax), true);
}

/** Reading a pipe or a device could block a server indefinitely. */
export function regularFile(file: string): string {
  if (!statSync(file).isFile()) throw new MalformedInput(baseMessages.notRegularFile);
  return file;
}

export function decompress(bytes: Buffer, bytesMax: number): Buffer {
  try {
    return isGzip(bytes) ? gunzipSync(bytes, { maxOutputLength: bytesMax }) : bytes;
  } catch (failure) {
    throw failure instanceof RangeError ? new InputTooLarge(bytesMax) : gzipFailure(failure);
  }
}

/** Streams a file's content. `unpackedBytesMax` limits only a gzipped file, whose size says little about its cost. */
export async function* readChunks(
  file: string,
  unpackedBytesMax = Number.POSITIVE_INFINITY,
): AsyncGenerator<Buffer, void> {
  const isCompressed = isGzip(readRange(regularFile(file), 0, 2));
  const stored = createReadStream(file);
  try {
    yield* isCompressed ? unpackChunks(stored, unpackedBytesMax) : stored;
  } finally {
    await closeFile(stored);
  }
}

/** Waits until the descriptor is closed. Windows cannot remove the folder of a file that is still open. */
export function closeFile(stream: ReadStream): Promise<void> {
  return new Promise((resolve) => stream.close(() => resolve()));
}

async function* unpackChunks(stored: ReadStream, unpackedBytesMax: number): AsyncGenerator<Buffer, void> {
  const gunzip = createGunzip({ chunkSize: 64 * 1024 });
  let total = 0;
  try {
    for await (const chunk of stored.on('error', (failure) => gunzip.destroy(failure)).pipe(gunzip)) {
      total += chunk.length;
      if (total > unpackedBytesMax) throw new InputTooLarge(unpackedBytesMax);
      yield chunk;
    }
  } catch (failure) {
    throw gzipFailure(failure);
  }
}

/** Calls `take` for each line that is not blank, with its number. Returns the number of the last such line. */
export async function readLines(
  file: string,
  limits: { readonly lineLengthMax: number; readonly unpackedBytesMax: number },
  onLine: (line: string, number: number) => void,
): Promise<number> {
  const decoder = new TextFileDecoder();
  let partial = '';
  let number = 0;
  let lastNonBlank = 0;
  const push = (text: string): void => {
    const lines = text.split('\n');
    lines[0] = partial + lines[0];
    partial = lines.pop() ?? '';
    for (const line of lines) {
      number += 1;
      if (line.trim() === '') continue;
      lastNonBlank = number;
      onLine(line, number);
    }
    if (partial.length > limits.lineLengthMax)
      throw new MalformedInput(baseMessages.lineTooLong({ line: number + 1, length: limits.lineLengthMax }));
  };
  for await (const chunk of readChunks(file, limits.unpackedBytesMax)) push(decoder.decode(chunk, false));
  push(`${decoder.decode(Buffer.of(), true)}\n`);
  return lastNonBlank;
}

function gzipFailure(failure: unknown): unknown {
  const { code, message } = failure as NodeJS.ErrnoException;
  return code?.startsWith('Z_')
    ? new MalformedInput(baseMessages.decompressionFailed({ reason: message }))
    : failure;
}

/** Returns fewer bytes at the end of the file. */
export function readRange(file: string, position: number, length: number): Buffer {
  const descriptor = openSync(file, 'r');
  try {
    const buffer = Buffer.allocUnsafe(length);
    return buffer.subarray(0, readSync(descriptor, buffer, 0, length, position));
  } finally {
    closeSync(descriptor);
  }
}

export function readBytes(file: string | 0, bytesMax: number): Buffer {
  const descriptor = file === 0 ? 0 : openSync(file, 'r');
  try {
    const { size } = fstatSync(descriptor);
    const buffer = Buffer.allocUnsafe(64 * 1024);
    const chunks: Buffer[] = [];
    // A pipe has no size, so the bytes read are counted as well.
    for (let total = 0; Math.max(size, total) <= bytesMax; ) {
      const length = readBlocking(descriptor, buffer);
      if (length === 0) return Buffer.concat(chunks);
      chunks.push(Buffer.from(buffer.subarray(0, length)));
      total += length;
    }
    throw new InputTooLarge(bytesMax);
  } finally {
    if (file !== 0) closeSync(descriptor);
  }
}

const emptyPipePollMs = 5;

/** Standard input can be a non-blocking pipe, which reports EAGAIN until its writer sends more. */
function readBlocking(descriptor: number, buffer: Buffer): number {
  for (;;) {
    try {
      return readSync(descriptor, buffer);
    } catch (failure) {
      if ((failure as NodeJS.ErrnoException).code !== 'EAGAIN') throw failure;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, emptyPipePollMs);
    }
  }
}
