/** Units and input conversion for fault parameters. */
import type { FaultField } from '#api/faults/fault-fields.ts';

/** Fractions are stored as 0 to 1 and displayed as percentages. */
export function isFraction({ max, isInteger }: FaultField): boolean {
  return max === 1 && !isInteger;
}

/** Returns null for a plain count. */
export function unitOf(field: FaultField): string | null {
  if (isFraction(field)) return '%';
  if (field.name.endsWith('Ms')) return 'ms';
  if (field.name === 'bytesPerSecond') return 'B/s';
  if (field.name === 'rate') return '×';
  return field.name.endsWith('Bytes') ? 'B' : null;
}

type Value = string | number | boolean | null;

export function formatFieldValue(field: FaultField, value: Value): string {
  if (value === null) return '';
  return isFraction(field) && typeof value === 'number' ? percentText(value) : String(value);
}

/** Twelve digits hide the error of the multiplication, as in 0.07 × 100. */
export function percentText(fraction: number): string {
  return String(Number((fraction * 100).toPrecision(12)));
}

/** Invalid numbers are returned as text, so that schema validation reports them. */
export function parseFieldValue(field: FaultField, text: string): Value {
  if (text.trim() === '') return field.isOptional ? null : text;
  if (field.type !== 'number') return text;
  const number = Number(text);
  if (Number.isNaN(number)) return text;
  return isFraction(field) ? number / 100 : number;
}
