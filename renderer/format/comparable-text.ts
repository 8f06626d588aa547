/** Prepares two values for a line diff. Binary values become hex dumps of the range that differs. */
import { hexRow, hexRowBytes } from './bytes.ts';
import { type Content, contentBytes } from './value-content.ts';

export interface ComparableTexts {
  readonly before: string;
  readonly after: string;
}

const contextRows = 3;
const rowsMax = 4_000;

export function comparableTexts(before: Content, after: Content): ComparableTexts {
  if (before.kind === 'text' && after.kind === 'text' && before.lineEnd === after.lineEnd)
    return { before: before.text, after: after.text };
  return dumps(contentBytes(before), contentBytes(after));
}

function dumps(before: Uint8Array, after: Uint8Array): ComparableTexts {
  const shorter = Math.min(before.length, after.length);
  let head = 0;
  while (head < shorter && before[head] === after[head]) head += 1;
  let tail = 0;
  while (tail < shorter - head && before[before.length - 1 - tail] === after[after.length - 1 - tail])
    tail += 1;
  const first = Math.max(0, Math.floor(head / hexRowBytes) - contextRows);
  return {
    before: dump(before, { first, end: before.length - tail }),
    after: dump(after, { first, end: after.length - tail }),
  };
}

function dump(bytes: Uint8Array, { first, end }: { readonly first: number; readonly end: number }): string {
  const lastRow = Math.ceil(bytes.length / hexRowBytes);
  const last = Math.min(lastRow, Math.ceil(end / hexRowBytes) + contextRows, first + rowsMax);
  const rows: string[] = [];
  for (let row = first; row < last; row += 1) {
    const { offset, hex, ascii } = hexRow(bytes, row);
    rows.push(`${offset}  ${hex}  ${ascii}`);
  }
  return rows.join('\n');
}
