/** Reads numbers so that two which differ in a history never become equal by rounding. */
import type { Value } from './history.ts';

const decimal = /^([+-]?)(\d+)(?:\.(\d*))?(?:e([+-]?\d+))?[NM]?$/i;

/** One spelling for each decimal value; null if the text is no number. */
function normalized(text: string): string | null {
  const [, sign, whole, fraction = '', exponent = '0'] = decimal.exec(text) ?? [];
  if (whole === undefined) return null;
  const all = (whole + fraction).replace(/^0+/, '');
  let length = all.length;
  while (all[length - 1] === '0') length -= 1;
  if (length === 0) return '0';
  const power = BigInt(exponent) + BigInt(all.length - length - fraction.length);
  const suffix = power >= 0 && power <= 20 ? '0'.repeat(Number(power)) : `e${power}`;
  return `${sign === '-' ? '-' : ''}${all.slice(0, length)}${suffix}`;
}

/** A number that a double would round becomes text with the suffix N, as in EDN. Null if the token is no number. */
export function exactNumber(token: string): number | string | null {
  const exact = normalized(token);
  if (exact === null) return null;
  return normalized(String(Number(exact))) === exact ? Number(exact) : `${exact}N`;
}

const mayBeRounded = /\d[\d.]{15}|\de[+-]?\d{3}/i;
const stringOrNumber = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.e+-]*/gi;

/** Throws as `JSON.parse` does. */
export function parseExactJson(text: string): Value {
  const value: Value = JSON.parse(text);
  if (!mayBeRounded.test(text)) return value;
  return JSON.parse(
    text.replace(stringOrNumber, (token) =>
      token.startsWith('"') ? token : JSON.stringify(exactNumber(token)),
    ),
  );
}
