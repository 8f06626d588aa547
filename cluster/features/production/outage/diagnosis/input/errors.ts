/** Recognizes an error in the output of any program. */
import type { Entry } from './evidence.ts';

const errorWords =
  /Exception\b|Error\b|\b(?:error|fatal|panic|[Ff]ailed|FAILED|[Cc]annot|[Cc]an't|[Cc]ould not|[Uu]nable to|denied|refused|not found|No such|[Ii]nvalid|timed out)\b/;
/** A comment, a command, or a setting or option such as `-XX:+ExitOnOutOfMemoryError`. */
const otherText = /^\s*(?:[#$+]|[\w.]+=\S*$)|OnOutOfMemoryError/;

export function isError({ level, isLogged, text, numbers }: Entry): boolean {
  if (isLogged && level !== 'info') return level === 'error' || (level === 'warn' && numbers.length > 1);
  return !/\bINFO\b/.test(text) && errorWords.test(text) && !otherText.test(text.trimEnd());
}
