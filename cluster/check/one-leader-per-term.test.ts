import { describe, expect, it } from 'vitest';
import { violationOf } from './testing/violation.ts';
import { memberId, term } from '../base/ids.ts';
import { OneLeaderPerTerm } from './one-leader-per-term.ts';

const [one, two] = [memberId(1), memberId(2)];

describe('OneLeaderPerTerm', () => {
  it('accepts repeated observations of a leader and counts elections', () => {
    const checker = new OneLeaderPerTerm();
    for (let round = 0; round < 2; round += 1) {
      checker.observe(one, { role: 'leader', term: term(1) });
      checker.observe(two, { role: 'follower', term: term(1) });
      checker.observe(two, { role: 'leader', term: term(2) });
    }
    expect(checker.elections).toBe(2);
  });

  it('detects a second leader of a past term', () => {
    const checker = new OneLeaderPerTerm();
    checker.observe(one, { role: 'leader', term: term(1) });
    checker.observe(one, { role: 'leader', term: term(2) });
    const second = () => checker.observe(two, { role: 'leader', term: term(1) });
    expect(second).toThrow(violationOf('OneLeaderPerTerm'));
  });
});
