import { expect, it } from 'vitest';
import { junitXml } from './result-junit.ts';
import { resultPage } from './result-page.ts';
import { resultText } from './result-text.ts';
import { repeatCommand } from './test-options.ts';
import { type ReportedRound, shareableResult, type TestResult } from './test-result.ts';

const markup = '<script>"&]]>\u0000\ud800';
const passed: ReportedRound = {
  name: 'control',
  fault: 'No fault',
  status: 'passed',
  durationMs: 1_500,
  summary: 'Observed: 1 watch.',
  findings: [],
  accepted: [],
  warnings: [],
  runs: { total: 1, withStatus: 1 },
  output: [],
  outputFile: null,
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
  requestedSessionTimeoutMs: 6_000,
  leftOut: [],
  durationMs: 4_000,
  unusedAcceptances: [],
  rounds: [
    passed,
    {
      ...passed,
      name: 'expire',
      status: 'failed',
      findings: [
        {
          kind: 'watcher',
          text: `1 watch is missing: /${markup}. It has 0.`,
          advice: markup,
          paths: ['/w-7', '/rpc/tcp%3A%2F%2F10.0.0.1'],
          requests: [
            {
              offsetMs: 1_200,
              instance: 2,
              session: '0x7',
              request: 'create',
              path: markup,
              result: 'nodeExists',
              count: 3,
            },
          ],
        },
      ],
      output: [markup],
      lanes: {
        ...range,
        engine: 'raft',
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
  expect(resultText(result, {}).split('\n').slice(-5)).toEqual([
    'control  passed      Observed: 1 watch.',
    `expire   FAILED      1 watch is missing: /${markup}.`,
    'cut      not tested  The test was stopped.',
    '',
    '3 rounds: 1 passed, 1 failed, 1 not tested. The test took 4 s.',
  ]);
});

it('shows skipped rounds, repetitions, accepted findings and unused acceptances in every format', () => {
  const finding = { kind: 'watcher', text: '1 watch is missing: /a.', advice: null, paths: ['/a'] } as const;
  const rounds: ReportedRound[] = [
    passed,
    { ...passed, name: 'expire', accepted: [finding] },
    { ...passed, name: 'cut', status: 'failed', findings: [finding], runs: { total: 3, withStatus: 1 } },
    { ...passed, name: 'quorum', status: 'skipped', durationMs: 0, warnings: ['Muster ended java.'] },
  ];
  const mixed = { ...result, rounds, unusedAcceptances: ['leader:/b'] };
  for (const document of [resultText(mixed, {}), junitXml(mixed), resultPage(mixed)])
    for (const part of [
      /Accepted: 1 watch/,
      /failed in 1 of 3/i,
      /skipped/i,
      /leader:\/b no longer occurs/,
      /ended java/,
    ])
      expect(document).toMatch(part);
  expect(junitXml(mixed)).toContain('failures="1" errors="0" skipped="1"');
});

it('shows the requests of a finding, the output of a failed invariant, and what has limited the test', () => {
  const invariant = {
    kind: 'invariant',
    text: 'It failed.',
    advice: null,
    paths: [],
    output: ['both lead'],
  } as const;
  const limited: TestResult = {
    ...result,
    requestedSessionTimeoutMs: 30_000,
    leftOut: [{ name: 'lose-getData@a', request: 'getData', path: '/a/b' }],
    rounds: [...result.rounds, { ...passed, status: 'failed', findings: [invariant], output: ['one leads'] }],
  };
  for (const document of [resultText(limited, {}), junitXml(limited), resultPage(limited)]) {
    for (const part of [
      /\+1\.2 s.*2.*0x7.*create.*NodeExists, 3 times/,
      /both lead/,
      /timeout of 30 s, and was granted 6 s/,
      /left out getData on \/a\/b/,
    ])
      expect(document).toMatch(part);
    expect(document).not.toContain('one leads');
  }
});

it('gives each engine and program its own class in the JUnit file', () => {
  const classOf = (changes: Partial<TestResult>) =>
    /classname="(.*?)"/.exec(junitXml({ ...result, ...changes }))?.[1];
  const long = (last: string) => classOf({ command: ['java', 'x'.repeat(100), last] });
  expect(classOf({ command: ['/usr/bin/python3', 'src/worker.py', '{connect}'], engine: 'paxos' })).toBe(
    'muster.paxos.python3-worker-py',
  );
  expect(long('a.jar')).not.toBe(long('b.jar'));
  expect(junitXml(result, 'orders')).toContain('classname="orders"');
});

it('gives each line of the output one row of a terminal, and says how to accept the finding', () => {
  const rounds = result.rounds.map((round) => ({ ...round, output: ['x'.repeat(300)] }));
  const lines = resultText({ ...result, rounds }, { columns: 80 }).split('\n');
  expect(lines.find((line) => line.includes('xxx'))).toHaveLength(80);
  expect(lines).toContainEqual(
    expect.stringMatching(/^ {2}To accept: --accept .expire:\/w-\*. --accept .expire:\/rpc\/\*.$/),
  );
});

it.each([
  ['linux', `--probe 'test -f a' --restart -- 'C:\\my app' '{connect}'`],
  ['win32', '--probe "test -f a" --restart -- "C:\\my app" "{connect}"'],
] as const)('repeats a round with the options that affect it, on %s', (platform, rest) => {
  const given = [['--only', 'cut'], ['--probe', 'test -f a'], ['--junit', 'a.xml'], ['--restart']];
  const repeat = repeatCommand('expire', { command: ['C:\\my app', '{connect}'], given }, platform);
  expect(repeat.split(' test --only expire ')[1]).toBe(rest);
});

it('removes the secrets of the command and of its output from what is passed on', () => {
  const command = ['worker', '--password', 'hunter2x', '-Dssl.keyStore.password=changeit9'];
  const round = {
    ...passed,
    status: 'failed',
    repeat: command.join(' '),
    output: ['token=abc123xyz'],
  } as const;
  const shared = shareableResult({ ...result, command, rounds: [passed, round] });
  expect([JSON.stringify(shared), junitXml(shared), resultPage(shared)].join()).not.toMatch(
    /hunter2x|changeit9|abc123xyz/,
  );
  expect(shared.rounds.map(({ status }) => status)).toEqual(['passed', 'failed']);
});
