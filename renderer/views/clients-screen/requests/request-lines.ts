/** Combines the pages of the record, and places its gaps among its rows. */

import type { CommandOutput } from '#api/commands.ts';
import type { RequestGap, RequestRow } from '#api/traffic/requests.ts';

type Page = CommandOutput<'request.list'>;

export type RequestLine = { readonly key: string; readonly atMs: number } & (
  | { readonly row: RequestRow }
  | { readonly gap: RequestGap }
);

const gapKey = ({ kind, member, fromMs }: RequestGap) => `${kind} ${member} ${fromMs}`;

/** The sums of dropped rows have no id. */
export function oldestId({ rows, next }: Page): number {
  return rows.reduce((lowest, { id }) => (id === 0 ? lowest : Math.min(lowest, id)), next + 1);
}

export function joinPages(older: Page, later: Page): Page {
  const gaps = new Map([...later.gaps, ...older.gaps].map((gap) => [gapKey(gap), gap]));
  return { ...older, rows: [...older.rows, ...later.rows], gaps: [...gaps.values()] };
}

/** The latest line is first. A gap stands at its end, and so at the top while it lasts. */
export function requestLines({ rows, gaps }: Page): readonly RequestLine[] {
  const lines: RequestLine[] = [
    ...rows.map((row, position) => ({
      key: row.id === 0 ? `sum ${position}` : String(row.id),
      atMs: row.atMs,
      row,
    })),
    ...gaps.map((gap) => ({ key: gapKey(gap), atMs: gap.toMs ?? Number.MAX_SAFE_INTEGER, gap })),
  ];
  return lines.reverse().sort((a, b) => b.atMs - a.atMs);
}
