/** The result of `muster test` for a terminal. */

import { durationText } from '../../base/duration-text.ts';
import { table } from '../shared/table.ts';
import { fitTerminal } from '../shared/wrap.ts';
import { type ReportedRound, statusTexts, type TestResult, totalText } from './test-result.ts';

export function resultText(result: TestResult): string {
  const { rounds, durationMs } = result;
  const rows = rounds.map(({ name, status, summary, findings }) => [
    name,
    statusTexts[status],
    findings.length === 0 ? String(summary) : String(findings[0]?.text).replace(/\. .*/s, '.'),
  ]);
  // The rounds that were never started have nothing to add to their row.
  const details = rounds.filter(({ status, durationMs }) => status !== 'passed' && durationMs > 0);
  return [
    ...details.map((round) => detailLines(round).join('\n')),
    fitTerminal(table([['ROUND', 'RESULT', 'OBSERVED'], ...rows]), process.stdout),
    `${totalText(result)} The test took ${durationText(durationMs)}.`,
  ].join('\n\n');
}

/** The application's output and the command to copy are not wrapped. */
export function detailLines({
  name,
  fault,
  status,
  summary,
  findings,
  output,
  repeat,
}: ReportedRound): readonly string[] {
  const sentences = [
    ...findings.flatMap(({ text, advice }) => [`  ${text}`, ...(advice === null ? [] : [`    ${advice}`])]),
    ...(String(summary) === '' ? [] : [`  ${summary}`]),
  ];
  return [
    `${name}${String(fault) === '' ? '' : ` (${fault})`}: ${statusTexts[status]}`,
    ...sentences.map((line) => fitTerminal(line, process.stdout)),
    output.length === 0 ? '  The application printed nothing.' : '  Last output:',
    ...output.map((line) => `    | ${line}`),
    `  To repeat: ${repeat}`,
  ];
}
