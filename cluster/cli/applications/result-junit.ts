/** The result of `muster test` as JUnit XML, with one test case for each round. */

import { createHash } from 'node:crypto';
import { escapeControls } from '#base/command-text.ts';
import { escapeHtml } from '#base/html.ts';
import { stored } from '../shared/wording.ts';
import { detailLines } from './result-text.ts';
import { headlineOf, notesOf, type ReportedRound, runsText, type TestResult } from './test-result.ts';

/** A round that was not tested fails the command, so a CI job must not show it as merely skipped. */
const elements = { failed: 'failure', notTested: 'error', skipped: 'skipped' } as const;
const programLengthMax = 60;

export function junitXml(result: TestResult, className = classNameOf(result)): string {
  const { rounds, durationMs } = result;
  const count = (status: ReportedRound['status']) => rounds.filter((round) => round.status === status).length;
  const skipped = count('skipped') === 0 ? '' : ` skipped="${count('skipped')}"`;
  const totals = `tests="${rounds.length}" failures="${count('failed')}" errors="${count('notTested')}"${skipped} time="${seconds(durationMs)}"`;
  const notes = notesOf(result).map(stored).join('\n');
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites ${totals}>`,
    `  <testsuite name="muster test" ${totals}>`,
    ...rounds.map((round) => testCase(round, className)),
    ...(notes === '' ? [] : [`    <system-err>${xmlText(notes)}</system-err>`]),
    '  </testsuite>',
    '</testsuites>\n',
  ].join('\n');
}

/** A CI server keeps one of several cases with equal names. The folders are left out, because they vary between jobs. */
function classNameOf({ engine, command }: TestResult): string {
  const words = command.map((word) => word.replace(/\{connect\}|\S*[/\\]/g, '')).join(' ');
  const program = words.replace(/[^\p{L}\p{N}_]+/gu, '-').replace(/^-|-$/g, '');
  if (program.length <= programLengthMax) return `muster.${engine}.${program}`;
  return `muster.${engine}.${program.slice(0, programLengthMax)}-${createHash('sha256').update(program).digest('hex').slice(0, 8)}`;
}

function testCase(round: ReportedRound, className: string): string {
  const { name, status, findings, durationMs } = round;
  const message = xmlText(
    `${status === 'failed' && runsText(round) !== '' ? `Failed${runsText(round)}. ` : ''}${stored(headlineOf(round))}`,
  );
  const details = xmlText(detailLines(round, {}).join('\n'));
  const type = status === 'skipped' ? '' : ` type="${findings[0]?.kind ?? status}"`;
  const content =
    status === 'passed'
      ? `<system-out>${details}</system-out>`
      : `<${elements[status]}${type} message="${message}">${details}</${elements[status]}>`;
  return `    <testcase classname="${xmlText(className)}" name="${xmlText(name)}" time="${seconds(durationMs)}">${content}</testcase>`;
}

/** XML 1.0 has no representation for control characters, lone surrogates and the last two code points of a plane. */
const xmlText = (text: string): string =>
  escapeHtml(escapeControls(text).replace(/[\p{Cs}\ufffe\uffff]/gu, '\ufffd'));

const seconds = (ms: number): string => (ms / 1_000).toFixed(3);
