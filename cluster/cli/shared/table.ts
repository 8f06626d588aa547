/** Formats text tables. The first row is the header. */

import type { DisplayText } from '#i18n/message.ts';
import { shown } from './wording.ts';
import { columnsOf, displayWidth } from './wrap.ts';

export const table = (cells: readonly (readonly DisplayText[])[]): string => growingTable()(cells).join('\n');

/**
 * Returns a function that turns rows into lines. A column never becomes narrower from one call to the next. It aligns by
 * display width, in which a CJK character takes two columns.
 */
export function growingTable(): (cells: readonly (readonly DisplayText[])[]) => readonly string[] {
  let widths: readonly number[] = [];
  return (cells) => {
    const rows = cells.map((row) => row.map(shown));
    widths = (rows[0] ?? []).map((_, column) =>
      rows.reduce((widest, row) => Math.max(widest, displayWidth(row[column] ?? '')), widths[column] ?? 0),
    );
    return rows.map((row) =>
      row
        .map((cell, column) => cell + ' '.repeat(Math.max(0, (widths[column] ?? 0) - displayWidth(cell))))
        .join('  ')
        .trimEnd(),
    );
  };
}

/** Drops `optionalColumns`, in order, until the table fits the terminal. */
export function fitTable(rows: readonly (readonly string[])[], optionalColumns: readonly string[]): string {
  const text = table(rows);
  const [first, ...others] = optionalColumns;
  const widest = text.split('\n').reduce((width, line) => Math.max(width, displayWidth(line)), 0);
  if (first === undefined || widest <= (columnsOf(process.stdout) ?? Number.POSITIVE_INFINITY)) return text;
  const index = rows[0]?.indexOf(first) ?? -1;
  return fitTable(
    index === -1 ? rows : rows.map((row) => row.filter((_, column) => column !== index)),
    others,
  );
}
