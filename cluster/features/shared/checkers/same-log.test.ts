// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import type { Entry } from '#base/entry.ts';
import { logIndex, memberId, term } from '#base/ids.ts';
import { encodeUtf8 } from '#base/utf8.ts';
import { SameLog } from './same-log.ts';
import { violationOf } from './testing/violation.ts';

const member1 = memberId(1);
const member2 = memberId(2);

/** Each entry is a term followed by a payload, such as `1a`. */
function logOf(...entries: readonly string[]): {
  readonly term: Entry['term'];
  readonly first: Entry['index'];
  readonly commit: Entry['index'];
  readonly entries: (from: number, count: number) => readonly Entry[];
} {
  const all = entries.map(
    (text, at): Entry => ({
      index: logIndex(at + 1),
      term: term(Number(text[0])),
      kind: 'command',
      payload: encodeUtf8(text.slice(1)),
    }),
  );
  return {
    term: term(9),
    first: logIndex(1),
    commit: logIndex(all.length),
    entries: (from, count) => all.slice(from - 1, from - 1 + count),
  };
}

const violation = violationOf('same log');

describe('SameLog', () => {
  it('accepts a lagging member with the same entries', () => {
    const checker = new SameLog();
    checker.observe(member1, logOf('1a', '1b'));
    checker.observe(member2, logOf('1a'));
    checker.observe(member1, logOf('1a', '1b', '2c'));
    checker.observe(member2, logOf('1a', '1b', '2c'));
    expect(checker.length).toBe(3);
  });

  it('detects a different payload or term at an index', () => {
    for (const other of ['1x', '2b']) {
      const checker = new SameLog();
      checker.observe(member1, logOf('1a', '1b'));
      expect(() => checker.observe(member2, logOf('1a', other))).toThrow(violation);
    }
  });

  it('detects a member that restarts with a different log', () => {
    const checker = new SameLog();
    checker.observe(member1, logOf('1a', '1b'));
    expect(() => checker.observe(member1, logOf('1x'))).toThrow(violation);
  });

  it('detects a gap in the committed entries', () => {
    const checker = new SameLog();
    const log = logOf('1a', '1b');
    const withGap = { ...log, entries: () => log.entries(2, 1) };
    expect(() => checker.observe(member1, withGap)).toThrow(violation);
  });

  it('finds the last entry committed before a term', () => {
    const checker = new SameLog();
    checker.observe(member1, { ...logOf('1a', '1b'), term: term(3) });
    checker.observe(member1, { ...logOf('1a', '1b', '3c'), term: term(4) });
    const before = [3, 4, 5].map((at) => checker.committedBefore(term(at)));
    expect(before).toEqual([null, { index: 2, term: 1 }, { index: 3, term: 3 }]);
  });

  it('discards entries lost in a forced recovery', () => {
    const checker = new SameLog();
    checker.observe(member1, logOf('1a', '1b'));
    expect(checker.rollBack(logIndex(1), []).map(({ index }) => index)).toEqual([1]);
    checker.observe(member2, logOf('1a', '2x'));
    expect(checker.length).toBe(2);
  });
});
