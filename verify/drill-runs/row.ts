/** Formats the result table of `npm run drills`. */
import { durationText } from '#base/duration-text.ts';
import { durationOrDash } from '#cli/drills/format.ts';
import type { JobResult } from './run-jobs.ts';

const columns = [
  ['drill', 6],
  ['operator', 42],
  ['as expected', 17],
  ['score', 7],
  ['recovered', 11],
  ['lost', 20],
  ['took', 12],
  ['seed', 10],
] as const;

export const heading = formatLine(columns.map(([name]) => name));

export function formatJobRow({ job, report, deviations, notes = [], tookMs }: JobResult): string {
  const { drill, kind, operator } = job;
  const row = formatLine([
    drill.id,
    operator.includes(':') ? operator : kind,
    deviations.length === 0 ? 'yes' : 'NO',
    String(report?.score.total ?? '-'),
    durationOrDash(report?.moments.recoveredMs ?? null),
    lossText(report),
    String(durationText(tookMs)),
    report?.seed ?? '-',
  ]);
  return [row, ...[...notes, ...deviations].map((line) => `       ${line}`)].join('\n');
}

function lossText(report: JobResult['report']): string {
  if (report === null) return '-';
  if (report.loss === null) return 'not checked';
  const { lost, unavoidable } = report.loss;
  return lost === 0 ? '0' : `${lost} of ${unavoidable} allowed`;
}

function formatLine(cells: readonly string[]): string {
  return cells
    .map((cell, index) => cell.padEnd(columns[index]?.[1] ?? 0))
    .join('')
    .trimEnd();
}
