/** Prints each new row and gap of the record once, until a signal, a closed pipe or the end of the instance. */

import { setTimeout as delay } from 'node:timers/promises';
import { type RequestGap, requestRowsMax } from '#api/traffic/requests.ts';
import { ok, type Result } from '#base/result.ts';
import { type CliFailure, type FormatOptions, printError, printLine } from '../shared/outcome.ts';
import { stopSignals } from '../shared/stop-signals.ts';
import { growingTable } from '../shared/table.ts';
import { rowHeader, rowLines } from './row-text.ts';
import { type RowPage, type RowQuery, readNewest, type Sender } from './rows.ts';

const followPeriodMs = 300;

type Batch = Pick<RowPage, 'rows' | 'gaps'>;

export async function followRows(
  client: Sender,
  query: RowQuery,
  options: FormatOptions,
): Promise<Result<null, CliFailure>> {
  const signals = stopSignals();
  const stop = new AbortController();
  void signals.requested.then(() => stop.abort());
  process.stdout.once('error', () => stop.abort());
  const print = options.json ? printJsonLines : tablePrinter();
  try {
    for await (const batch of readBatches(client, query, stop.signal)) {
      if (!batch.ok) return batch;
      print(batch.value);
    }
    return ok(null);
  } finally {
    signals.release();
  }
}

export async function* readBatches(
  client: Sender,
  query: RowQuery,
  signal: AbortSignal,
): AsyncGenerator<Result<Batch, CliFailure>> {
  const first = await readNewest(client, query);
  yield first;
  if (!first.ok) return;
  // Later responses also have the gaps before the first printed row.
  const fromMs = first.value.hasMore ? (first.value.rows[0]?.atMs ?? 0) : 0;
  let known = new Set(first.value.gaps.map(gapKey));
  let after = first.value.next;
  let hasMore = false;
  while (!signal.aborted) {
    if (!hasMore) await delay(followPeriodMs);
    const page = await client.send('request.list', { ...query, after, before: null, count: requestRowsMax });
    if (!page.ok) {
      if (!endings.includes(page.error.code)) yield page;
      else printError('The instance has stopped.');
      return;
    }
    const { rows, gaps, next } = page.value;
    const isReset = next < after;
    if (isReset) printError('The ensemble was reset, so the record starts again.');
    yield ok({ rows, gaps: gaps.filter((gap) => (gap.toMs ?? fromMs) >= fromMs && !known.has(gapKey(gap))) });
    known = new Set(gaps.map(gapKey));
    after = isReset ? 0 : next;
    hasMore = page.value.hasMore;
  }
}

/** The errors of a command whose instance is closing or has closed the connection. */
const endings = ['closing', 'outcomeUnknown'];

/** A gap that has ended is printed again, with its end. */
const gapKey = ({ kind, member, fromMs, toMs }: RequestGap): string => `${kind} ${member} ${fromMs} ${toMs}`;

function printJsonLines({ rows, gaps }: Batch): void {
  const objects = [...gaps.map((gap) => ({ ok: true, gap })), ...rows.map((row) => ({ ok: true, row }))];
  if (objects.length > 0) printLine(objects.map((it) => JSON.stringify(it)).join('\n'));
}

function tablePrinter(): (batch: Batch) => void {
  const align = growingTable();
  let hasHeader = false;
  return (batch) => {
    const lines = rowLines(batch, (cells) => {
      const [header = '', ...others] = align([rowHeader, ...cells]);
      if (!hasHeader) printLine(header);
      hasHeader = true;
      return others;
    });
    if (lines.length > 0) printLine(lines.join('\n'));
  };
}
