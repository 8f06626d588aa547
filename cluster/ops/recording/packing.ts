/** Compresses recording parts to about a tenth of their size. The zlib checksum detects corruption. */
import { promisify } from 'node:util';
import { deflate, inflate } from 'node:zlib';

/** A valid part is only a few hundred kilobytes. */
const unpackedBytesMax = 8 * 1024 * 1024;

const deflated = promisify<string, Buffer>(deflate);
const inflated = promisify<Uint8Array, { readonly maxOutputLength: number }, Buffer>(inflate);

/** Runs in the thread pool. Returns null if zlib runs out of memory. */
export async function pack(text: string): Promise<Buffer | null> {
  try {
    return await deflated(text);
  } catch {
    return null;
  }
}

/** Returns null for corrupt input. */
export async function unpack(packed: Uint8Array): Promise<string | null> {
  try {
    return String(await inflated(packed, { maxOutputLength: unpackedBytesMax }));
  } catch {
    return null;
  }
}
