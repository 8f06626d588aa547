import { PassThrough } from 'node:stream';
import { expect, it } from 'vitest';
import { OutputTail } from '../../features/practice/application-test/processes/output-tail.ts';
import { junitXml } from './result-junit.ts';
import { resultPage } from './result-page.ts';
import { resultText } from './result-text.ts';
import { repeatCommand } from './test-options.ts';
import type { ReportedRound, TestResult } from './test-result.ts';

const markup = '<script>"&]]>\u0000\ud800';
const passed: ReportedRound = {
  name: 'control',
  fault: 'No fault',
  status: 'passed',
  durationMs: 1_500,
  summary: 'Observed: 1 watch.',
  findings: [],
  output: [],
  lanes: null,
  repeat: markup,
};
const range = { fromMs: 0, toMs: 1_000 };
const lock = { path: markup, isHeld: true };
const result: TestResult = {
  isPassed: false,
  command: ['worker', markup],
  engine: 'raft',
  instances: 1,
  sessionTimeoutMs: 6_000,
  durationMs: 4_000,
  rounds: [
    passed,
    {
      ...passed,
      name: 'expire',
      status: 'failed',
      findings: [{ kind: 'watcher', text: `1 watch is missing: /${markup}. It has 0.`, advice: markup }],
      output: [markup],
      lanes: {
        ...range,
        recorded: range,
        writes: [],
        members: [],
        clients: [
          {
            kind: 'client',
            session: '1',
            name: markup,
            count: 1,
            spans: [{ ...range, state: 'served', count: 1, member: 1, lock }],
          },
        ],
        marks: [{ kind: 'fault', atMs: 1, members: [], label: markup, text: markup, by: null }],
        isCoarse: false,
      },
    },
    { ...passed, name: 'cut', status: 'notTested', summary: 'The test was stopped.' },
  ],
};

it.each([junitXml, resultPage])("keeps the application's text as text in %o", (render) => {
  const document = render(result);
  expect(document).toContain('&lt;script&gt;&quot;&amp;]]&gt;\\u0000');
  expect(['<script', ']]>', '\u0000'].filter((part) => document.includes(part))).toEqual([]);
});

it('gives a CI job a failure for a failed round and an error for one that was not tested', () => {
  const xml = junitXml(result);
  expect(xml).toContain('<testsuite name="muster test" tests="3" failures="1" errors="1" time="4.000">');
  expect(xml.match(/<(system-out|failure|error)\b/g)).toEqual(['<system-out', '<failure', '<error']);
  expect(xml).not.toContain('\ud800');
});

it('ends the text with one row for each round and the totals', () => {
  expect(resultText(result).split('\n').slice(-5)).toEqual([
    'control  passed      Observed: 1 watch.',
    `expire   FAILED      1 watch is missing: /${markup}.`,
    'cut      not tested  The test was stopped.',
    '',
    '3 rounds: 1 passed, 1 failed, 1 not tested. The test took 4 s.',
  ]);
});

it('repeats a round with the options that affect it', () => {
  const options = {
    instances: 2,
    restart: true,
    probe: 'test -f a',
    timeout: 5_000,
    junit: 'a.xml',
    only: 'cut',
  } as const;
  expect(repeatCommand('expire', ['run me', '{connect}'], options)).toMatch(
    / test --only expire --instances 2 --probe 'test -f a' --timeout 5000ms --restart -- 'run me' \{connect\}$/,
  );
});

it('keeps a limited tail of the output, without terminal sequences', async () => {
  const [tail, stream] = [new OutputTail(), new PassThrough()];
  tail.follow(stream, '[1] ');
  stream.end(`${'old\n'.repeat(1_000)}\u001b[31mred\u001b[0m\r\n${'x'.repeat(100_000)}`);
  await new Promise((resolve) => stream.once('close', resolve));
  expect([tail.lines.length, ...tail.lines.slice(-2)]).toEqual([20, '[1] red', `[1] ${'x'.repeat(296)}…`]);
});
