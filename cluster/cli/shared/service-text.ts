/** The form of every ending of `doctor`, `restart` and `recover`: the state, a row for each server, the cause, one command. */
import type { ServiceReport } from '#api/outage/service-report.ts';
import type { DisplayText } from '#i18n/message.ts';
import { table } from './table.ts';
import { shown } from './wording.ts';

export interface NextCommand {
  readonly heading: string;
  readonly command: DisplayText;
}

export const indentedTable = (rows: readonly (readonly DisplayText[])[]): string =>
  rows.length === 0 ? '' : table(rows).replace(/^/gm, '  ');

function copiesTable({ copies = [] }: ServiceReport): string {
  const rows = copies.map(({ name, znodes, zxid, hosts }) => [name, znodes, zxid, hosts]);
  return rows.length === 0 ? '' : indentedTable([['', 'znodes', 'last zxid', 'from'], ...rows]);
}

export const paragraphs = (blocks: readonly string[]): string => blocks.filter(Boolean).join('\n\n');

export function serviceText(
  report: ServiceReport,
  details: readonly string[],
  next: NextCommand | null,
): string {
  const { state, changes, servers } = report;
  const text = paragraphs([
    `${shown(state)} ${shown(changes)}`,
    indentedTable(servers.map(({ name, role, result = '' }) => [name, role, result])),
    copiesTable(report),
    ...details,
  ]);
  return next === null ? text : `${text}\n${next.heading}\n  ${shown(next.command)}`;
}
