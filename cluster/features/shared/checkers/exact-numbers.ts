/** Parses numbers without rounding, so that distinct values in a history never compare equal. */
import type { Value } from './history.ts';

const decimal = /^([+-]?)(\d+)(?:\.(\d*))?(?:e([+-]?\d+))?[NM]?$/i;

/** Returns the canonical form of a decimal, or null if the text is not a number. */
function normalize(text: string): string | null {
  const [, sign, integer, fraction = '', exponent = '0'] = decimal.exec(text) ?? [];
  if (integer === undefined) return null;
  const digits = (integer + fraction).replace(/^0+/, '');
  let length = digits.length;
  while (digits[length - 1] === '0') length -= 1;
  if (length === 0) return '0';
  const power = BigInt(exponent) + BigInt(digits.length - length - fraction.length);
  const suffix = power >= 0 && power <= 20 ? '0'.repeat(Number(power)) : `e${power}`;
  return `${sign === '-' ? '-' : ''}${digits.slice(0, length)}${suffix}`;
}

/** A number that a double would round becomes a string with EDN's suffix N. Returns null for other tokens. */
export function parseExactNumber(token: string): number | string | null {
  const exact = normalize(token);
  if (exact === null) return null;
  return normalize(String(Number(exact))) === exact ? Number(exact) : `${exact}N`;
}

const mayBeRounded = /\d[\d.]{15}|\de[+-]?\d{3}/i;
const stringOrNumber = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.e+-]*/gi;

/** Throws on invalid input, like `JSON.parse`. */
export function parseExactJson(text: string): Value {
  const value: Value = JSON.parse(text);
  if (!mayBeRounded.test(text)) return value;
  return JSON.parse(
    text.replace(stringOrNumber, (token) =>
      token.startsWith('"') ? token : JSON.stringify(parseExactNumber(token)),
    ),
  );
}
