import { expect, it } from 'vitest';
import { parseMoment } from './moment-text.ts';

const local = (day: number, ...time: [number, number, number?, number?]) =>
  new Date(2027, 0, day, ...time).getTime();
const endMs = local(9, 14, 2, 10);

it.each([
  ['13:59', local(9, 13, 59)],
  [' 9:05:07.25 ', local(9, 9, 5, 7, 250)],
  ['１３：５９', local(9, 13, 59)],
  ['14:02:11', local(9, 14, 2, 11)],
  ['23:01:34', local(8, 23, 1, 34)],
  ['2027-01-02 03:04:05,006', local(2, 3, 4, 5, 6)],
  ['2027-01-09T01:00:00Z', Date.UTC(2027, 0, 9, 1)],
  ['5m', endMs - 300_000],
])('reads "%s" as a time', (text, timeMs) => {
  expect(parseMoment(text, endMs)).toEqual({ kind: 'time', timeMs });
});

it.each(['0x100000002', '4294967298'])('reads %s as a zxid', (text) => {
  expect(parseMoment(text, endMs)).toEqual({ kind: 'zxid', zxid: '4294967298' });
});

it.each(['', 'yesterday', '24:00', '12:60', '2027-02-30 10:00', '0xzz'])('rejects "%s"', (text) => {
  expect(parseMoment(text, endMs)).toBeNull();
});
