// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { incarnation, memberId, term } from '#base/ids.ts';
import { OneVotePerTerm } from './one-vote-per-term.ts';
import { violationOf } from './testing/violation.ts';

const voter = incarnation(7);
const vote = (voteTerm: number, candidate: number) => ({
  term: term(voteTerm),
  candidate: memberId(candidate),
});

describe('votes', () => {
  it('accepts a repeated vote, and a new vote in another term or incarnation', () => {
    const votes = new OneVotePerTerm();
    votes.voted(voter, vote(1, 2));
    votes.voted(voter, vote(1, 2));
    votes.voted(voter, vote(2, 3));
    votes.voted(incarnation(8), vote(1, 3));
  });

  it('detects votes for two candidates in the same term', () => {
    const votes = new OneVotePerTerm();
    votes.voted(voter, vote(1, 2));
    expect(() => votes.voted(voter, vote(1, 3))).toThrow(violationOf('one vote a term'));
  });
});
