/** The rows of the record as lines of a table, with its gaps between them. */

import type { RequestGap, RequestRow } from '#api/traffic/requests.ts';
import { durationText } from '#base/duration-text.ts';
import { isEventOperation } from '#base/request-kinds.ts';
import { sizeText } from '#base/size-text.ts';
import { clockTime } from '#base/timestamp.ts';
import { operationText, resultText, singleLine } from '../shared/request-text.ts';
import { shown } from '../shared/wording.ts';

export type Cells = readonly string[];

export const rowHeader: Cells = [
  'id',
  'time',
  'client',
  'member',
  'operation',
  'path',
  'result',
  'duration',
  'sent',
  'received',
];

/** The local time of day, as in `05:57:11.042`. */
export const preciseTime = (timeMs: number): string =>
  `${clockTime(timeMs)}.${String(Math.floor(timeMs) % 1_000).padStart(3, '0')}`;

/** The cells of a row, followed by those of the operations of a `multi`. */
export function rowCells(row: RequestRow): readonly Cells[] {
  const { id, isListed, atMs, untilMs, client, member, operation, path, result, count, parts = [] } = row;
  const period = clockTime(untilMs) === clockTime(atMs) ? '' : ` until ${clockTime(untilMs)}`;
  const part = (...cells: Cells) => ['', '', '', '', ...cells];
  const more = (row.partCount ?? 0) - parts.length;
  return [
    [
      isListed ? String(id) : 'counted',
      preciseTime(atMs),
      singleLine(client.name),
      String(member ?? '-'),
      operationText(row),
      singleLine(path ?? '-'),
      resultText(result, count) + period,
      isEventOperation(operation) ? '-' : shown(durationText(row.durationMs)),
      sizeText(row.requestBytes),
      sizeText(row.replyBytes),
    ],
    ...parts.map((it) => part(`  ${operationText(it)}`, singleLine(it.path ?? '-'), resultText(it.result))),
    ...(more > 0 ? [part(`  and ${more} more`)] : []),
  ];
}

export function gapLine({ fromMs, toMs, text }: RequestGap): string {
  return `-- gap from ${preciseTime(fromMs)} to ${toMs === null ? 'now' : preciseTime(toMs)}: ${shown(text)}`;
}

/** `align` turns the cells into one line each. Each gap precedes the first row that is later than its start. */
export function rowLines(
  { rows, gaps }: { readonly rows: readonly RequestRow[]; readonly gaps: readonly RequestGap[] },
  align: (cells: readonly Cells[]) => readonly string[],
): readonly string[] {
  const cells = rows.flatMap((row) => rowCells(row).map((it) => ({ row, cells: it })));
  const aligned = align(cells.map((it) => it.cells));
  return [
    // A reason follows the columns, so that it does not widen them.
    ...cells.map(({ row: { atMs, reason } }, index) => ({
      atMs,
      line: `${aligned[index]}${reason === undefined ? '' : `  ${singleLine(reason)}`}`,
    })),
    ...gaps.map((gap) => ({ atMs: gap.fromMs, line: gapLine(gap) })),
  ]
    .sort((a, b) => a.atMs - b.atMs)
    .map(({ line }) => line);
}
