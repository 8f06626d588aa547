// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { memberId, term } from '#base/ids.ts';
import { OneLeaderPerTerm } from './one-leader-per-term.ts';
import { violationOf } from './testing/violation.ts';

const member1 = memberId(1);
const member2 = memberId(2);

describe('OneLeaderPerTerm', () => {
  it('accepts repeated observations of a leader and counts elections', () => {
    const checker = new OneLeaderPerTerm();
    for (let round = 0; round < 2; round += 1) {
      checker.observe(member1, { role: 'leader', term: term(1) });
      checker.observe(member2, { role: 'follower', term: term(1) });
      checker.observe(member2, { role: 'leader', term: term(2) });
    }
    expect(checker.elections).toBe(2);
  });

  it('detects a second leader of a past term', () => {
    const checker = new OneLeaderPerTerm();
    checker.observe(member1, { role: 'leader', term: term(1) });
    checker.observe(member1, { role: 'leader', term: term(2) });
    const second = () => checker.observe(member2, { role: 'leader', term: term(1) });
    expect(second).toThrow(violationOf('one leader per term'));
  });
});
