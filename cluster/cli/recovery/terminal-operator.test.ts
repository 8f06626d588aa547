import { PassThrough } from 'node:stream';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { sampleDiagnosis } from '#features/production/outage/diagnosis/report/testing/sample-diagnosis.ts';
import { TerminalOperator } from './terminal-operator.ts';

afterEach(() => void vi.restoreAllMocks());

/** Each prompt gets the next line, and then the input ends. */
function terminal(typed: readonly string[], { isTTY = true, yes = false } = {}) {
  const [input, lines, interruption] = [
    Object.assign(new PassThrough(), { isTTY }),
    [...typed],
    new AbortController(),
  ];
  const printed: string[] = [];
  vi.spyOn(process, 'stdin', 'get').mockReturnValue(input as unknown as typeof process.stdin);
  for (const stream of [process.stdout, process.stderr])
    vi.spyOn(stream, 'write').mockImplementation((text) => {
      if (String(text).endsWith(' '))
        setImmediate(() => (lines.length > 0 ? input.write(`${lines.shift()}\n`) : input.end()));
      return printed.push(String(text)) > 0;
    });
  return { operator: new TerminalOperator(yes ? { yes } : {}, interruption), printed, interruption };
}

const questions = {
  approve: (operator: TerminalOperator) =>
    operator.approve({ name: 'stop', text: 'Stop zk-3.' }, ['zkServer.sh stop']),
  allow: (operator: TerminalOperator) => operator.allow('Create a pod?'),
  acceptLoss: async (operator: TerminalOperator) => (await operator.acceptLoss('ab12')) === 'ab12',
  request: (operator: TerminalOperator) => operator.request(['Enlarge the volume.']),
};

describe.each([
  [
    'approve',
    [['y'], ['', ' YES ']],
    [['n', 'y'], ['No', 'y'], [''], ['yesterday'], ['you say'], ['c']],
    true,
  ],
  ['allow', [['y'], ['yes']], [['n'], [''], ['nay'], ['yet']], true],
  ['acceptLoss', [['ab12']], [['y'], ['no'], ['']], false],
  ['request', [['']], [['n'], ['no']], false],
] as const)('the question %s', (name, consents, refusals, isAutomatic) => {
  const ask = questions[name];

  it('is confirmed only by its answer', async () => {
    for (const lines of consents) expect(await ask(terminal(lines).operator), String(lines)).toBe(true);
    for (const lines of refusals) expect(await ask(terminal(lines).operator), String(lines)).toBe(false);
  });

  it('is declined at the end of the input, in a pipe and after an interruption', async () => {
    const ended = terminal([]).operator;
    expect([await ask(ended), await ask(ended)]).toEqual([false, false]);
    expect(await ask(terminal(consents[0], { isTTY: false }).operator)).toBe(false);
    const { operator, interruption } = terminal(consents[0]);
    const pending = ask(operator);
    interruption.abort();
    expect([await pending, await ask(operator)]).toEqual([false, false]);
  });

  it(`is ${isAutomatic ? '' : 'not '}confirmed by --yes`, async () => {
    expect(await ask(terminal(isAutomatic ? [] : consents[0], { yes: true }).operator)).toBe(isAutomatic);
  });
});

it('shows the phase, and its commands on request', async () => {
  const { operator, printed } = terminal(['c', 'n']);
  await questions.approve(operator);
  expect(printed.join('')).toMatch(/Stop zk-3.*Run it.*zkServer\.sh stop.*Run it/s);
});

it.each([
  ['lists the phases before its first question', false, ['The newest data', '1. Stop zk-3', 'Phase 1']],
  ['prints each phase only as it begins with --yes', true, ['The newest data', 'Phase 1']],
])('%s, and repeats no sentence', async (_, yes, expected) => {
  const { operator, printed } = terminal(['y', 'y'], { yes });
  const phase = { name: 'stop', text: 'Stop zk-3.' } as const;
  const proposal = { diagnosis: sampleDiagnosis(), summary: ['The newest data.'], phases: [phase] };
  operator.show(proposal);
  expect(printed).toEqual([]);
  await operator.approve(phase, []);
  expect(printed.join('').match(/The newest data|1\. Stop zk-3|Phase 1/g)).toEqual(expected);
  operator.show(proposal);
  expect(operator.takeUnshown()).toBe('');
});

it('prints an activity to a pipe only after a silence, and once a minute', () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const { operator, printed } = terminal([]);
  operator.report('Restarting zk-1');
  for (let seconds = 0; seconds < 80; seconds += 4) {
    operator.showProgress(`Waiting for zk-1 (${seconds} s)`);
    vi.advanceTimersByTime(4_000);
  }
  expect(printed.join('')).toBe('Restarting zk-1\nWaiting for zk-1 (12 s)\nWaiting for zk-1 (76 s)\n');
});
