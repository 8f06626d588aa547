/** Detects invisible characters, a common reason why a value looks correct but does not work. */

export type InvisibleKind =
  | 'byteOrderMark'
  | 'zeroWidth'
  | 'direction'
  | 'unusualSpace'
  | 'control'
  | 'carriageReturn';

export interface InvisibleMatch {
  readonly kind: InvisibleKind;
  readonly count: number;
  /** 1-based line of the first occurrence. */
  readonly line: number;
}

/* biome-ignore-start lint/suspicious/noControlCharactersInRegex: matches control characters on purpose. */
const kinds: readonly (readonly [InvisibleKind, RegExp])[] = [
  ['byteOrderMark', /^\uFEFF/g],
  ['zeroWidth', /(?!^)\uFEFF|[\u00AD\u200B-\u200D\u2060]/g],
  ['direction', /[\u200E\u200F\u202A-\u202E\u2066-\u2069]/g],
  ['unusualSpace', /[\u00A0\u1680\u2000-\u200A\u202F\u205F\u2028\u2029]/g],
  ['control', /[\u0000-\u0008\u000B\u000C\u000E-\u001F\u007F-\u009F]/g],
  ['carriageReturn', /\r/g],
];
/* biome-ignore-end lint/suspicious/noControlCharactersInRegex: matches control characters on purpose. */

/** Lists the most misleading kinds first. The ideographic space (U+3000) is not reported. */
export function findInvisibleCharacters(text: string): readonly InvisibleMatch[] {
  return kinds.flatMap(([kind, pattern]) => {
    const found = text.match(pattern);
    if (found === null) return [];
    const at = text.search(new RegExp(pattern.source));
    return [{ kind, count: found.length, line: text.slice(0, at).split('\n').length }];
  });
}
