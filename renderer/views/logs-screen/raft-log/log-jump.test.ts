import { expect, it } from 'vitest';
import { parseJumpTarget } from './log-jump.tsx';

const nowMs = new Date(2030, 4, 2, 12, 0, 0).getTime();
const at = (...parts: [number, number, number, number, number, number?]) => ({
  kind: 'time',
  timeMs: new Date(...parts).getTime(),
});

it.each([
  ['1,234', { kind: 'index', index: 1234 }],
  ['0x10000004D', { kind: 'zxid', zxid: '4294967373' }],
  ['9:30', at(2030, 4, 2, 9, 30)],
  ['23:59:01', at(2030, 4, 1, 23, 59, 1)],
  ['2030-05-01 14:03', at(2030, 4, 1, 14, 3)],
  ['0', null],
  ['yesterday', null],
  ['25:61', null],
])('parses %j', (text, target) => {
  expect(parseJumpTarget(text, nowMs)).toEqual(target);
});
