/** Reads and prints the newest rows of the record. */

import type { CommandOutput } from '#api/commands.ts';
import { type RequestFilter, requestRowsMax } from '#api/traffic/requests.ts';
import { ok, type Result } from '#base/result.ts';
import { countText } from '../shared/count-text.ts';
import type { InstanceClient } from '../shared/instance-client.ts';
import { type CliFailure, type FormatOptions, printLine, printResult } from '../shared/outcome.ts';
import { fitTable } from '../shared/table.ts';
import { gapLine, rowHeader, rowLines } from './row-text.ts';

export type Sender = Pick<InstanceClient, 'send'>;
export type RowPage = CommandOutput<'request.list'>;

export interface RowQuery extends RequestFilter {
  readonly fromMs: number | null;
  readonly toMs: number | null;
  readonly count: number;
}

export async function printRows(
  client: Sender,
  query: RowQuery,
  options: FormatOptions,
): Promise<Result<null, CliFailure>> {
  const page = await readNewest(client, query);
  if (!page.ok) return page;
  const { next: _next, ...json } = page.value;
  if (options.json) printResult('json', { human: '', json });
  else printLine(pageText(page.value));
  return ok(null);
}

/** `next` is that of the first response, so that following misses no row. */
export async function readNewest({ send }: Sender, query: RowQuery): Promise<Result<RowPage, CliFailure>> {
  let all: RowPage | undefined;
  let before: number | null = null;
  do {
    const found: RowPage['rows'] = all?.rows ?? [];
    const count = Math.min(requestRowsMax, query.count - found.length);
    const page: Result<RowPage, CliFailure> = await send('request.list', {
      ...query,
      after: null,
      before,
      count,
    });
    if (!page.ok) return page;
    before = Math.min(...page.value.rows.map(({ id }) => id));
    all = { ...page.value, rows: [...page.value.rows, ...found], next: (all ?? page.value).next };
  } while (all.hasMore && all.rows.length < query.count);
  return ok({ ...all, rows: all.rows.toSorted((a, b) => a.atMs - b.atMs || a.id - b.id) });
}

export function pageText(page: RowPage): string {
  const { rows, gaps, hasMore, omittedSums } = page;
  if (rows.length === 0) return ['No requests match.', ...gaps.map(gapLine)].join('\n');
  let header = '';
  const lines = rowLines(page, (cells) => {
    const [first = '', ...others] = fitTable([rowHeader, ...cells], ['sent', 'received', 'member']).split(
      '\n',
    );
    header = first;
    return others;
  });
  const notes = [
    ...(hasMore ? ['Earlier rows match too. Raise --count, or use --group.'] : []),
    ...(omittedSums > 0
      ? [`${countText(omittedSums, 'counted row')} did not fit. --group has them all.`]
      : []),
  ];
  return [header, ...lines, ...(notes.length > 0 ? ['', ...notes] : [])].join('\n');
}
