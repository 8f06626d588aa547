import { expect, it } from 'vitest';
import type { ProcessLogLevel } from '#api/history/process-logs.ts';
import { foldRepeats, withoutFrames } from './fold-entries.ts';

function fold(level: ProcessLogLevel, texts: readonly string[], stepMs = 1) {
  const entries = texts.map((text, index) => ({
    id: String(index),
    member: 1,
    at: index * stepMs,
    level,
    text,
  }));
  return foldRepeats(entries).map(({ id, repeats }) => `${id}×${repeats?.count ?? 1}`);
}

it('folds alternating warnings from any thread into the last one, unless they are far apart', () => {
  const texts = ['[Pool-1:Cnx@4] - to 2', '[Pool-1:Cnx@4] - to 3', '[Pool-2:Cnx@4] - to 2'];
  expect(fold('warn', texts)).toEqual(['1×1', '2×2']);
  expect(fold('warn', texts, 60_000)).toHaveLength(3);
});

it('keeps the sequence of role changes', () => {
  expect(fold('info', ['LOOKING', 'LOOKING', 'LEADING', 'LOOKING'])).toEqual(['1×2', '2×1', '3×1']);
});

it('keeps the causes in a stack trace', () => {
  expect(withoutFrames('Failed\n\tat a.B.c(B.java:1)\nCaused by: EOF\n\t... 2 more')).toBe(
    'Failed\nCaused by: EOF',
  );
});

it('folds errors that differ only in numbers, but not those about different peers', () => {
  expect(
    fold('error', [
      '12884902158(highestZxid) > 12884902150(next log) for type 5',
      '12884902158(highestZxid) > 12884902151(next log) for type -10',
    ]),
  ).toEqual(['1×2']);
  expect(fold('warn', ['member 2: 2004 ms', 'member 3: 2004 ms', 'member 2: 12010 ms'])).toEqual([
    '1×1',
    '2×2',
  ]);
});

it.each(['sessionExpired session=', 'Expiring session 0x'])('keeps "%s" for each session', (text) => {
  expect(fold('info', [`${text}1`, `${text}2`])).toHaveLength(2);
});
