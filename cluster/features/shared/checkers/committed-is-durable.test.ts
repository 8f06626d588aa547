// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { logIndex, type MemberId, memberId } from '#base/ids.ts';
import { CommittedIsDurable } from './committed-is-durable.ts';
import { violationOf } from './testing/violation.ts';

const ids = (...values: readonly number[]) => values.map(memberId);

/** Returns a function that commits an entry stored only on `holders`. */
function commit(
  holders: readonly MemberId[],
  voters: readonly MemberId[],
  outgoing: readonly MemberId[] = [],
): () => void {
  const holds = (voter: MemberId) => holders.includes(voter);
  return () => new CommittedIsDurable().committed(memberId(1), logIndex(5), { voters, outgoing, holds });
}

const violation = violationOf('committed is durable');

describe('CommittedIsDurable', () => {
  it('accepts an entry stored on a quorum of each active configuration', () => {
    commit(ids(1, 2), ids(1, 2, 3))();
    commit(ids(1, 2, 4), ids(2, 4, 5), ids(1, 2, 3))();
  });

  it('rejects an entry stored on half of the voters or fewer', () => {
    expect(commit(ids(1), ids(1, 2, 3))).toThrow(violation);
    expect(commit(ids(1, 2), ids(1, 2, 3, 4))).toThrow(violation);
  });

  it('rejects a quorum of only one configuration during joint consensus', () => {
    expect(commit(ids(1, 2, 3), ids(3, 4, 5), ids(1, 2, 3))).toThrow(violation);
    expect(commit(ids(3, 4, 5), ids(3, 4, 5), ids(1, 2, 3))).toThrow(violation);
  });
});
