/** The values of shell variables and words, as far as reading a script shows them. */

import { escapePattern } from '#base/escape-pattern.ts';

/** Stands for text that only running a command would show. */
export const wildcard = '\0';
/** Separates the elements of an array, or the fields into which a word is split. */
export const separator = '\x01';

/** A change since the server started: `FILE\nVARIABLE` for an assignment, or `FILE\n` for the file as a whole. */
export type Origin = string;
export type Origins = ReadonlySet<Origin>;

export const originOf = (file: string, variable = ''): Origin => `${file}\n${variable}`;
/** The place of the variable in the origin of a condition whose result is unknown. */
export const undecided = '?';
export const fileOf = (origin: Origin): string => origin.slice(0, origin.lastIndexOf('\n'));

export interface Value {
  /** There are several after a condition whose result is unknown. */
  readonly texts: readonly string[];
  /** The changes on which it depends. */
  readonly origins: Origins;
}

const alternativesMax = 16;
const lengthMax = 2 ** 17;
export const noOrigins: Origins = new Set();

export function union(...all: readonly Origins[]): Origins {
  const [first = noOrigins, ...others] = all.filter(({ size }) => size > 0);
  return others.length === 0 ? first : new Set([first, ...others].flatMap((it) => [...it]));
}

export const originsOf = (values: readonly Value[]): Origins => union(...values.map((it) => it.origins));

function valueWith(all: readonly string[], origins: Origins): Value {
  const texts = [...new Set(all)];
  const isTooLarge = texts.length > alternativesMax || texts.some(({ length }) => length > lengthMax);
  return { texts: isTooLarge ? [wildcard] : texts, origins };
}

export const literal = (text: string, origins = noOrigins): Value => ({ texts: [text], origins });

export const mapValue = ({ texts, origins }: Value, change: (text: string) => string): Value =>
  valueWith(texts.map(change), origins);

export const dependingOn = (value: Value, origins: Origins): Value => ({
  texts: value.texts,
  origins: union(value.origins, origins),
});

export const either = (...values: readonly Value[]): Value =>
  valueWith(
    values.flatMap(({ texts }) => texts),
    originsOf(values),
  );

export const concat = (values: readonly Value[], between = ''): Value =>
  values.length === 0
    ? literal('')
    : values.reduce((left, right) =>
        valueWith(
          left.texts.flatMap((start) => right.texts.map((end) => start + between + end)),
          union(left.origins, right.origins),
        ),
      );

/** Returns the text of a value, or undefined unless the value has exactly one text without a wildcard. */
export function known(value: Value | undefined): string | undefined {
  const [text, other] = value?.texts ?? [];
  return other === undefined && !text?.includes(wildcard) ? text : undefined;
}

/** `anyText` is the character of the pattern that matches any text. */
export const patternOf = (pattern: string, anyText = wildcard): RegExp =>
  new RegExp(`^${pattern.split(anyText).map(escapePattern).join('.*')}$`, 's');
