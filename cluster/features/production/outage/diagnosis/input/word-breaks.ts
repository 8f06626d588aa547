/** Judges a line break by the words on both sides of it. */

/** The words that the rules know, and their pairs such as `len error`, in lower case. */
export type Vocabulary = ReadonlySet<string>;

const lastWord = (text: string): string => /[a-z]*$/i.exec(text.slice(-40))?.[0].toLowerCase() ?? '';
const firstWord = (text: string): string => /^[a-z]*/i.exec(text)?.[0].toLowerCase() ?? '';

/** Whether a line break divides a known phrase, such as `bind` and `port: 3888`. */
export const splitsPhrase = (previous: string, text: string, words: Vocabulary): boolean =>
  words.has(`${lastWord(previous.trimEnd())} ${firstWord(text.trimStart())}`);

/** Whether a line break divides a known word, such as `Excep` and `tion`, but not `a` and `not`. */
export function splitsWord(previous: string, text: string, words: Vocabulary): boolean {
  const parts = [lastWord(previous), firstWord(text)];
  return !parts.includes('') && words.has(parts.join('')) && !parts.every((part) => words.has(part));
}

/** Whether the break has replaced a space. */
export function isBetweenWords(previous: string, text: string, words: Vocabulary): boolean {
  if (previous.endsWith(' ') || text.startsWith(' ') || splitsWord(previous, text, words)) return false;
  if (splitsPhrase(previous, text, words)) return true;
  const endsWithWord = / [a-z]+$/i.test(previous) && words.has(lastWord(previous));
  const startsWithWord = /^[a-z]+ /i.test(text) && words.has(firstWord(text));
  const endsClause = /[:,]$/.test(previous) && /^[a-z]/i.test(text);
  return endsClause || startsWithWord || (endsWithWord && /^[\w/[(<'"]/.test(text));
}
