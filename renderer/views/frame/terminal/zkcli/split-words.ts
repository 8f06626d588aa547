/** Splits a typed line as zkCli.sh does: a quote counts only at the start of a word, and a backslash is ordinary text. */
import { fail, ok, type Result } from '#base/result.ts';

export function splitWords(line: string): Result<readonly string[], 'openQuote'> {
  const words: string[] = [];
  for (const [word, , quoted] of line.matchAll(/(["'])(.*?)\1|\S+/gs)) {
    if (quoted === undefined && /^["']/.test(word)) return fail('openQuote');
    words.push(quoted ?? word);
  }
  return ok(words);
}
