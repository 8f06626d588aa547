import { expect, it } from 'vitest';
import { parseLaunch } from './shell-options.ts';

const parse = (line: string, isDefaultApp = false) =>
  parseLaunch(line.split(' ').filter(Boolean), isDefaultApp);

it('opens a window with the defaults', () => {
  expect(parse('')).toEqual({ kind: 'window', options: { consolePort: 0, open: true } });
});

it('accepts `muster up` options mixed with Chromium switches', () => {
  const line =
    '--inspect=0 /app --members 5 --no-sandbox --data=/d --tls-port 2281 --elections manual --log-kept 7';
  expect(parse(line, true)).toMatchObject({
    options: { members: 5, data: '/d', tlsPort: 2281, elections: 'manual', logKept: 7 },
  });
});

it.each(['--members 4', '--client-port 70000', '--console-port x', '--data', '--membres 3'])(
  'rejects %s',
  (line) => {
    expect(parse(line)).toMatchObject({
      failure: { exit: 2, what: expect.stringContaining(line.split(' ')[0] ?? '') },
    });
  },
);

it.each([
  ['--no-sandbox -- set /a -- --lang', ['set', '/a', '--', '--lang']],
  ['--no-sandbox --', []],
  ['stop 1 --force', ['stop', '1', '--force']],
  ['--version', ['--version']],
  ['--no-open --json', ['up', '--no-open', '--json']],
])('runs "%s" without a window', (line, args) => {
  expect(parse(line)).toEqual({ kind: 'cli', args });
});
