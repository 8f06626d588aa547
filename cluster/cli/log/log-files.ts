/** `log --dir`: searches or summarizes the transactions in copies of ZooKeeper's data directories. */

import { dirname, join, resolve } from 'node:path';
import { rejectionOf, withRejection } from '#api/history/entry-state.ts';
import { countIndexes, subtractRanges } from '#api/history/log-ranges.ts';
import { hex, hexId } from '#base/ids.ts';
import { ok } from '#base/result.ts';
import { sizeText } from '#base/size-text.ts';
import { timestampText } from '#base/timestamp.ts';
import { quoteArgument } from '#control/console-server/invocation.ts';
import type { Total } from '#features/production/outage/file-browser/worker/log-totals.ts';
import {
  type LogAnswer,
  type LogQuery,
  queryLog,
} from '#features/production/outage/file-browser/worker/query-log.ts';
import { rangesOfRuns } from '#features/shared/copies/trace-history.ts';
import { isInFolder } from '#features/shared/tree-files/in-folder.ts';
import { countText } from '../shared/count-text.ts';
import type { FileOptions } from '../shared/file-options.ts';
import { withHistory } from '../shared/open-files.ts';
import { formatOf, printLine, printResult } from '../shared/outcome.ts';
import { table } from '../shared/table.ts';
import { muster } from '../shared/wording.ts';

export function printLogFiles(query: LogQuery, options: FileOptions): Promise<void> {
  return withHistory(options, async ({ comparison }) => {
    const answer = await queryLog(comparison, query);
    const ranges = rangesOfRuns(comparison.main.runs);
    const [first, last] = [ranges[0]?.from ?? 0, ranges.at(-1)?.to ?? 0];
    const gaps = subtractRanges(comparison.main.known, ranges).filter(({ from }) => from > first);
    const human = [
      answer.summary === undefined ? entryTable(answer) : summaryTables(answer.summary, answer.sizeBytes),
      '',
      ranges.length === 0
        ? 'The files have no logged transactions.'
        : `Matches: ${answer.matches} of the ${countIndexes(ranges)} logged transactions from ${hex(first)} to ${hex(last)}.`,
      ...gaps.map(({ from, to }) => `The logs lack ${hex(from)} to ${hex(to)}.`),
    ].join('\n');
    printResult(formatOf(options), { human, json: { first, last, gaps, ...answer } });
    if (!options.json && query.filter !== null) printDeletions(answer, options);
    return ok(null);
  });
}

function entryTable({ entries }: LogAnswer): string {
  const rows = entries.flatMap(({ index, timeMs, operation, result, path, session, sizeBytes, parts }) => [
    [
      hex(index),
      timestampText(timeMs),
      withRejection(operation, rejectionOf({ result })),
      parts === null ? (path ?? '-') : countText(parts.total, 'operation'),
      session === null ? '-' : hexId(session),
      String(sizeBytes),
    ],
    ...(parts?.first ?? []).map((part) => ['', '', `  ${part.operation}`, part.path]),
  ]);
  return table([['zxid', 'time', 'operation', 'path', 'session', 'bytes'], ...rows]);
}

function summaryTables(summary: NonNullable<LogAnswer['summary']>, totalBytes: number): string {
  const totals = (title: string, list: readonly Total[], label = (key: string) => key) =>
    table([
      ['share', 'size', 'transactions', title],
      ...list.map(({ key, transactions, sizeBytes }) => [
        `${Math.round((sizeBytes / totalBytes) * 100)} %`,
        sizeText(sizeBytes),
        String(transactions),
        label(key),
      ]),
    ]);
  return [
    totals('path', summary.paths),
    totals('children of', summary.parents),
    totals('session', summary.sessions, hexId),
    totals('minute', summary.minutes, (key) => `${key.slice(0, 16)}Z`),
    ...(summary.isApproximate
      ? ['There were too many paths or sessions to count all, so small totals may be too low.']
      : []),
  ].join('\n\n');
}

function printDeletions({ deletions }: LogAnswer, { dir = [], logs = [], survivor }: FileOptions): void {
  // An export refuses to write into its input.
  const file = [...dir, ...logs].reduce(
    (name, input) =>
      isInFolder(resolve(name), resolve(input)) ? join(dirname(resolve(input)), 'deleted.jsonl') : name,
    'deleted.jsonl',
  );
  const words = [
    ...dir.flatMap((folder) => ['--dir', folder]),
    ...logs.flatMap((folder) => ['--logs', folder]),
    ...(survivor === undefined ? [] : ['--survivor', survivor]),
  ];
  for (const [index, { session, znodes, path, zxid, timeMs }] of deletions.entries())
    if (index === 0 || znodes > 1)
      printLine(`
${index === 0 ? 'Largest' : 'Another'} deletion: session ${hexId(session)} deleted ${countText(znodes, 'znode')} in ${path} at ${timestampText(timeMs)}. To export the state before it:
  ${muster()} export ${[path, file, ...words, '--before', hexId(zxid)].map((word) => quoteArgument(word)).join(' ')}`);
}
