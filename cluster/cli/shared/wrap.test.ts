import { expect, it } from 'vitest';
import { fitTerminal } from './wrap.ts';

const text = [
  'Recovered from member 2, and all is well.',
  '',
  '  lose       nothing that is known',
  '  1. stop the process of member 2',
  '  muster recover --survivor 2 --confirm c64dd2508266',
].join('\n');

it('wraps at the terminal width with hanging indents and keeps commands intact', () => {
  expect(fitTerminal(text, { columns: 30 }).split('\n')).toEqual([
    'Recovered from member 2, and',
    'all is well.',
    '',
    '  lose       nothing that is',
    '             known',
    '  1. stop the process of',
    '     member 2',
    '  muster recover --survivor 2 --confirm c64dd2508266',
  ]);
});

it('does not wrap without a known width, or indent after a wide first column', () => {
  expect(fitTerminal(text, {})).toBe(text);
  expect(fitTerminal(text, { columns: 0 })).toBe(text);
  expect(fitTerminal('a-very-long-name  some more', { columns: 20 })).toBe('a-very-long-name\nsome more');
});

it('counts CJK characters as two columns', () => {
  expect(fitTerminal('配置  数据库 连接池 超时', { columns: 20 })).toBe('配置  数据库 连接池\n      超时');
});

it('keeps a command on one line', () => {
  expect(fitTerminal('To elect one: muster campaign 1', { columns: 22 })).toBe(
    'To elect one:\nmuster campaign 1',
  );
});

it('does not normalize znode names', () => {
  expect(fitTerminal('/cafe\u0301', { columns: 8 })).toBe('/cafe\u0301');
});
