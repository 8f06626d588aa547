/** Percent-encoded znode names. A name cannot contain a slash, so applications encode URLs and paths to store them. */

const continuation = '%[89ab][\\da-f]';
/** One character in UTF-8. */
const encodedCharacter = new RegExp(
  `%(?:[0-7][\\da-f]|[cd][\\da-f]${continuation}|e[\\da-f](?:${continuation}){2}|f[0-4](?:${continuation}){3})`,
  'gi',
);

/** Invalid sequences stay encoded, and so do invisible characters, which could make two names look alike. */
function decodeCharacter(encoded: string): string {
  try {
    const character = decodeURIComponent(encoded);
    return /\p{C}/u.test(character) ? encoded : character;
  } catch {
    return encoded;
  }
}

export function decodePercent(text: string): string {
  return text.includes('%') ? text.replace(encodedCharacter, decodeCharacter) : text;
}

/** Converts an offset in `decodePercent(stored)` to one in `stored`. */
export function storedOffset(stored: string, decodedOffset: number): number {
  let offset = decodedOffset;
  for (const { 0: encoded, index } of stored.matchAll(encodedCharacter)) {
    if (index >= offset) break;
    offset += encoded.length - decodeCharacter(encoded).length;
  }
  return offset;
}
