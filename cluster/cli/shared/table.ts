/** Formats text tables. The first row is the header. */

import type { DisplayText } from '#i18n/message.ts';
import { shown } from './wording.ts';
import { columnsOf, displayWidth } from './wrap.ts';

/** Aligns by display width, in which a CJK character takes two columns. */
export function table(cells: readonly (readonly DisplayText[])[]): string {
  const rows = cells.map((row) => row.map(shown));
  const widths = (rows[0] ?? []).map((_, column) =>
    Math.max(...rows.map((row) => displayWidth(row[column] ?? ''))),
  );
  return rows
    .map((row) =>
      row
        .map((cell, column) => cell + ' '.repeat(Math.max(0, (widths[column] ?? 0) - displayWidth(cell))))
        .join('  ')
        .trimEnd(),
    )
    .join('\n');
}

/** Drops `optionalColumns`, in order, until the table fits the terminal. */
export function fitTable(rows: readonly (readonly string[])[], optionalColumns: readonly string[]): string {
  const text = table(rows);
  const [first, ...others] = optionalColumns;
  const widest = Math.max(...text.split('\n').map((line) => displayWidth(line)));
  if (first === undefined || widest <= (columnsOf(process.stdout) ?? Number.POSITIVE_INFINITY)) return text;
  const index = rows[0]?.indexOf(first) ?? -1;
  return fitTable(
    index === -1 ? rows : rows.map((row) => row.filter((_, column) => column !== index)),
    others,
  );
}
