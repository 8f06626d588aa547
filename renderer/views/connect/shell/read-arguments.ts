/** Parses the options and operands of a shell command. */
import { fail, ok, type Result } from '../../../../cluster/base/result.ts';

export interface ReadArguments {
  readonly flags: ReadonlySet<string>;
  /** Options with a value, such as `-v 3`. */
  readonly values: ReadonlyMap<string, string>;
  readonly operands: readonly string[];
}

/** `options` uses getopt syntax, such as `sv:`. Fails with the option that is unknown or lacks its value. */
export function readArguments(words: readonly string[], options: string): Result<ReadArguments, string> {
  const flags = new Set<string>();
  const values = new Map<string, string>();
  const operands: string[] = [];
  for (let at = 0; at < words.length; at += 1) {
    const word = words[at] ?? '';
    const letter = /^-([A-Za-z])$/.exec(word)?.[1];
    if (letter === undefined) {
      operands.push(word);
      continue;
    }
    const place = options.indexOf(letter);
    if (place === -1) return fail(word);
    if (options.charAt(place + 1) !== ':') {
      flags.add(letter);
      continue;
    }
    const value = words[at + 1];
    if (value === undefined) return fail(word);
    values.set(letter, value);
    at += 1;
  }
  return ok({ flags, values, operands });
}
