/** The result of `muster test` as JUnit XML, with one test case for each round. */

import { escapeControls } from '../../base/command-text.ts';
import { escapeHtml } from '../../base/html.ts';
import { detailLines } from './result-text.ts';
import { headlineOf, type ReportedRound, type TestResult } from './test-result.ts';

/** A round that was not tested fails the command, so a CI job must not show it as merely skipped. */
const elements = { failed: 'failure', notTested: 'error' } as const;

export function junitXml({ rounds, durationMs }: TestResult): string {
  const count = (status: ReportedRound['status']) => rounds.filter((round) => round.status === status).length;
  const totals = `tests="${rounds.length}" failures="${count('failed')}" errors="${count('notTested')}" time="${seconds(durationMs)}"`;
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites ${totals}>`,
    `  <testsuite name="muster test" ${totals}>`,
    ...rounds.map(testCase),
    '  </testsuite>',
    '</testsuites>\n',
  ].join('\n');
}

function testCase(round: ReportedRound): string {
  const { name, status, summary, findings, durationMs } = round;
  const attributes = `type="${findings[0]?.kind ?? status}" message="${xmlText(headlineOf(round))}"`;
  const content =
    status === 'passed'
      ? `<system-out>${xmlText(String(summary))}</system-out>`
      : `<${elements[status]} ${attributes}>${xmlText(detailLines(round).join('\n'))}</${elements[status]}>`;
  return `    <testcase classname="muster" name="${xmlText(name)}" time="${seconds(durationMs)}">${content}</testcase>`;
}

/** XML 1.0 has no representation for control characters, lone surrogates and the last two code points of a plane. */
const xmlText = (text: string): string =>
  escapeHtml(escapeControls(text).replace(/[\p{Cs}\ufffe\uffff]/gu, '\ufffd'));

const seconds = (ms: number): string => (ms / 1_000).toFixed(3);
