/** Parses the options and operands of a shell command. */
import { fail, ok, type Result } from '#base/result.ts';

export interface ShellArguments {
  readonly flags: ReadonlySet<string>;
  /** Options with a value, such as `-v 3`. */
  readonly values: ReadonlyMap<string, string>;
  readonly operands: readonly string[];
}

/** `options` uses getopt syntax, such as `sv:`. Fails with the option that is unknown or lacks its value. */
export function parseArguments(words: readonly string[], options: string): Result<ShellArguments, string> {
  const flags = new Set<string>();
  const values = new Map<string, string>();
  const operands: string[] = [];
  for (let index = 0; index < words.length; index += 1) {
    const word = words[index] ?? '';
    const letter = /^-([A-Za-z])$/.exec(word)?.[1];
    if (letter === undefined) {
      operands.push(word);
      continue;
    }
    const optionIndex = options.indexOf(letter);
    if (optionIndex === -1) return fail(word);
    if (options.charAt(optionIndex + 1) !== ':') {
      flags.add(letter);
      continue;
    }
    const value = words[index + 1];
    if (value === undefined) return fail(word);
    values.set(letter, value);
    index += 1;
  }
  return ok({ flags, values, operands });
}
