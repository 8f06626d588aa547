/** Texts of a recording take a tenth of their room when they are packed; damage shows when they are unpacked. */
import { promisify } from 'node:util';
import { deflate, inflate } from 'node:zlib';

/** A part has some hundred kilobytes: what says that it is larger is damaged. */
const unpackedBytesMax = 8 * 1024 * 1024;

const deflated = promisify<string, Buffer>(deflate);
const inflated = promisify<Uint8Array, { readonly maxOutputLength: number }, Buffer>(inflate);

/** On a thread of its own. Null: there was no memory for it. */
export async function pack(text: string): Promise<Buffer | null> {
  try {
    return await deflated(text);
  } catch {
    return null;
  }
}

/** Null: damaged. */
export async function unpack(packed: Uint8Array): Promise<string | null> {
  try {
    return String(await inflated(packed, { maxOutputLength: unpackedBytesMax }));
  } catch {
    return null;
  }
}
