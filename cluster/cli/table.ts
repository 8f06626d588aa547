/** Columns of text for a terminal, the first row as heading. */

import type { DisplayText } from '../base/i18n/message.ts';
import { columnsOf } from './wrap.ts';

/** Pads every cell to its column's width; two spaces between columns. */
export function table(cells: readonly (readonly DisplayText[])[]): string {
  const rows = cells.map((row) => row.map(String));
  const widths = (rows[0] ?? []).map((_, column) =>
    Math.max(...rows.map((row) => (row[column] ?? '').length)),
  );
  return rows
    .map((row) =>
      row
        .map((cell, column) => cell.padEnd(widths[column] ?? 0))
        .join('  ')
        .trimEnd(),
    )
    .join('\n');
}

/** As `table`, without those of the dispensable columns, the first ones first, that do not fit on the terminal. */
export function fittingTable(rows: readonly (readonly string[])[], dispensable: readonly string[]): string {
  const text = table(rows);
  const [first, ...others] = dispensable;
  const widest = Math.max(...text.split('\n').map((line) => line.length));
  if (first === undefined || widest <= (columnsOf(process.stdout) ?? Number.POSITIVE_INFINITY)) return text;
  const at = rows[0]?.indexOf(first) ?? -1;
  return fittingTable(at === -1 ? rows : rows.map((row) => row.filter((_, column) => column !== at)), others);
}
