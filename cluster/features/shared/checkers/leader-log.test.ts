// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { logIndex, memberId, term } from '#base/ids.ts';
import { LeaderLog } from './leader-log.ts';
import { violationOf } from './testing/violation.ts';

const member1 = memberId(1);
const leaderStep = (last: number, written: number | null, leaderTerm = 3) => ({
  term: term(leaderTerm),
  last: logIndex(last),
  written: written === null ? null : logIndex(written),
});

describe('LeaderLog', () => {
  it('accepts appends and reports new leaders', () => {
    const checker = new LeaderLog();
    expect(checker.checkStep(member1, leaderStep(5, 5))).toBe('elected');
    expect(checker.checkStep(member1, leaderStep(7, 6))).toBe('goesOn');
    expect(checker.checkStep(member1, leaderStep(4, 4, 4))).toBe('elected');
    checker.forget(member1);
    expect(checker.checkStep(member1, leaderStep(3, null, 4))).toBe('elected');
  });

  it.each([
    ['an overwritten entry', leaderStep(6, 5)],
    ['a truncated log', leaderStep(4, null)],
  ])('detects %s', (_name, step) => {
    const checker = new LeaderLog();
    checker.checkStep(member1, leaderStep(5, null));
    expect(() => checker.checkStep(member1, step)).toThrow(violationOf('leader append-only'));
  });

  it('accepts a leader that stores or has compacted the committed entry', () => {
    const committed = { index: logIndex(4), term: term(2) };
    const leader = { term: term(3), last: logIndex(5) };
    new LeaderLog().checkCompleteness(member1, leader, { ...committed, held: term(2) });
    new LeaderLog().checkCompleteness(member1, leader, { ...committed, held: null });
  });

  it.each([
    ['lacks a committed entry', 3, null],
    ['has a conflicting entry', 5, term(1)],
  ])('detects a leader that %s', (_name, last, held) => {
    const elected = () =>
      new LeaderLog().checkCompleteness(
        member1,
        { term: term(3), last: logIndex(last) },
        { index: logIndex(4), term: term(2), held },
      );
    expect(elected).toThrow(violationOf('leader completeness'));
  });
});
