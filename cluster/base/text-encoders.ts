/** Writes a znode's value in an encoding. All but UTF-8 need iconv-lite, whose tables are large and load on demand. */
import { assert } from './assert.ts';
import { decodeText, type TextEncoding } from './text-encodings.ts';

// Available on every supported runtime; pure folders compile without its types.
declare class TextEncoder {
  encode(text: string): Uint8Array<ArrayBuffer>;
}

let iconv: typeof import('iconv-lite/web') | undefined;

/** Must have finished before text is written in another encoding than UTF-8. */
export async function loadEncoders(): Promise<void> {
  iconv ??= await import('iconv-lite/web');
}

/** A character that the encoding lacks is replaced, so check `findUnencodable` before a write. */
export function encodeText(text: string, encoding: TextEncoding): Uint8Array<ArrayBuffer> {
  if (encoding === 'utf-8') return new TextEncoder().encode(text);
  assert(iconv !== undefined, 'the encoders are not loaded');
  // The option keeps a value editable if it has characters that the Encoding Standard only decodes.
  return new Uint8Array(iconv.encode(text, encoding, { encodeLegacyChars: true }));
}

/** The first character that would not be read back as it was written, or null. */
export function findUnencodable(text: string, encoding: TextEncoding): string | null {
  const survives = (part: string) => decodeText(encodeText(part, encoding), encoding) === part;
  if (encoding.startsWith('utf') || survives(text)) return null;
  return [...new Set(text)].find((character) => !survives(character)) ?? null;
}
