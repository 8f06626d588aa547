/** The result of `muster test` for a terminal. */

import type { TestFinding } from '#api/faults/application-tests.ts';
import { durationText } from '#base/duration-text.ts';
import { generalize } from '#base/path-pattern.ts';
import { quoteArgument } from '#control/console-server/invocation.ts';
import { shortPath } from '#features/practice/application-test/rules/evidence.ts';
import { controlName } from '#features/practice/application-test/rules/rounds.ts';
import { table } from '../shared/table.ts';
import { shown } from '../shared/wording.ts';
import { columnsOf, fitTerminal, type TerminalSize } from '../shared/wrap.ts';
import { requestRows } from './request-rows.ts';
import {
  hasDetails,
  headlineOf,
  notesOf,
  type ReportedRound,
  shownFindings,
  shownOutput,
  statusText,
  type TestResult,
  totalText,
} from './test-result.ts';

const acceptancesShownMax = 3;

export function resultText(result: TestResult, terminal: TerminalSize): string {
  const { rounds, durationMs } = result;
  const rows = rounds.map((round) => {
    const isShortened = round.findings.length + round.accepted.length > 0 || hasDetails(round);
    return [
      round.name,
      statusText(round),
      shown(headlineOf(round)).replace(isShortened ? /(?<=\.) .*/s : /$/, ''),
    ];
  });
  return [
    ...rounds.filter(hasDetails).map((round) => detailLines(round, terminal).join('\n')),
    fitTerminal(table([['ROUND', 'RESULT', 'OBSERVED'], ...rows]), terminal),
    ...notesOf(result).map((note) => fitTerminal(shown(note), terminal)),
    `${totalText(result)} The test took ${shown(durationText(durationMs))}.`,
  ].join('\n\n');
}

/** Each line of the application's output takes one row of a terminal. The commands to copy are not wrapped. */
export function detailLines(round: ReportedRound, terminal: TerminalSize): readonly string[] {
  const { name, fault, status, summary, findings, accepted, outputFile, repeat } = round;
  const wrap = (line: string) => fitTerminal(line, terminal);
  const head = [
    `${name}${shown(fault) === '' ? '' : ` (${shown(fault)})`}: ${statusText(round)}`,
    ...shownFindings(round).flatMap(({ text, advice, requests }) => [
      wrap(`  ${shown(text)}`),
      ...(advice === null ? [] : [wrap(`    ${shown(advice)}`)]),
      ...(requests === undefined ? [] : table(requestRows(requests)).replace(/^/gm, '      ').split('\n')),
    ]),
    ...accepted.map(({ text }) => wrap(`  Accepted: ${shown(text)}`)),
    ...(shown(summary) === '' ? [] : [wrap(`  ${shown(summary)}`)]),
  ];
  if (status === 'passed' || status === 'skipped' || round.durationMs === 0) return head;
  const width = columnsOf(terminal) ?? Number.POSITIVE_INFINITY;
  const { title, lines } = shownOutput(round);
  const rows = lines.map((line) => `    | ${Number.isFinite(width) ? line.replaceAll('\t', '  ') : line}`);
  return [
    ...head,
    lines.length === 0 ? '  The application printed nothing.' : `  ${title}:`,
    ...rows.map((row) => (row.length > width ? `${row.slice(0, width - 1)}…` : row)),
    ...(outputFile === null ? [] : [`  Whole output: ${outputFile}`]),
    `  To repeat: ${repeat}`,
    ...acceptLines(name, findings),
  ];
}

/** The numbers in a path can differ in the next test. A long or encoded name would give an unreadable pattern. */
const acceptancePattern = (path: string): string =>
  path.replace(/[^/]+/g, (name) => (name.includes('%') || shortPath(name) !== name ? '*' : generalize(name)));

function acceptLines(round: string, findings: readonly TestFinding[]): readonly string[] {
  const targets = new Set(
    findings.flatMap(({ kind, paths }) => (paths.length === 0 ? kind : paths.map(acceptancePattern))),
  );
  if (round === controlName || targets.size === 0 || targets.size > acceptancesShownMax) return [];
  return [
    `  To accept: ${[...targets].map((target) => `--accept ${quoteArgument(`${round}:${target}`)}`).join(' ')}`,
  ];
}
