/** Finds known words in log text. */

import { escapePattern } from './escape-pattern.ts';

/** A word also starts after a colour sequence or an escaped character, which end in a letter or digit. */
export const wordStart = String.raw`(?:(?<![A-Za-z0-9])|(?<=\[[\d;]{0,8}m|\\[nrt]|\\u00\w\w|%[23][A-Fa-f]))`;

/** Matches the longest of the words that is not part of a longer run of letters and digits. */
export function anyWordPattern(words: readonly string[], flags: string): RegExp {
  const alternatives = words.toSorted((a, b) => b.length - a.length).map(escapePattern);
  return new RegExp(`${wordStart}(?:${alternatives.join('|') || '(?!)'})(?![A-Za-z0-9])`, flags);
}
