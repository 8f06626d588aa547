/** Compresses recording parts to about a tenth of their size. The zlib checksum detects corruption. */
import { promisify } from 'node:util';
import { deflate, inflate } from 'node:zlib';

/** A valid part is only a few hundred kilobytes. */
const decompressedBytesMax = 8 * 1024 * 1024;

const deflateAsync = promisify<string, Buffer>(deflate);
const inflateAsync = promisify<Uint8Array, { readonly maxOutputLength: number }, Buffer>(inflate);

/** Runs in the thread pool. Returns null if zlib runs out of memory. */
export async function compress(text: string): Promise<Buffer | null> {
  try {
    return await deflateAsync(text);
  } catch {
    return null;
  }
}

/** Returns null for corrupt input. */
export async function decompress(compressed: Uint8Array): Promise<string | null> {
  try {
    return String(await inflateAsync(compressed, { maxOutputLength: decompressedBytesMax }));
  } catch {
    return null;
  }
}
