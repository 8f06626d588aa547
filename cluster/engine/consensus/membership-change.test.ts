// @module-tag sampled
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { memberId } from '#base/ids.ts';
import {
  checkMembership,
  emptyMembership,
  type Membership,
  type MembershipChange,
  removedMembersMax,
} from '#base/membership.ts';
import { leaveJoint, planChange } from './membership-change.ts';
import { identityOf } from './testing/identities.ts';

const before: Membership = {
  voters: [identityOf(1), identityOf(2), identityOf(3)],
  outgoing: [],
  learners: [identityOf(4), identityOf(5)],
  removed: [identityOf(6)],
};

function ids(...listed: readonly number[]) {
  return listed.map(memberId);
}

function refusalOf(change: MembershipChange): string | null {
  const planned = planChange(before, change);
  return planned.ok ? null : planned.error;
}

describe('planChange rejects', () => {
  it.each([
    [{ kind: 'addLearner', identity: identityOf(6) }, 'identityRemoved'],
    [{ kind: 'addLearner', identity: identityOf(4) }, 'alreadyMember'],
    [{ kind: 'addLearner', identity: identityOf(1, 1) }, 'alreadyMember'],
    [{ kind: 'promote', ids: ids(1) }, 'notLearner'],
    [{ kind: 'promote', ids: ids(4, 1) }, 'notLearner'],
    [{ kind: 'promote', ids: ids(4, 9) }, 'unknownMember'],
    [{ kind: 'promote', ids: [] }, 'unknownMember'],
    [{ kind: 'remove', ids: ids(6) }, 'unknownMember'],
    [{ kind: 'remove', ids: ids(1, 2, 3) }, 'lastVoter'],
  ] as const)('%j: %s', (change, refusal) => {
    expect(refusalOf(change)).toBe(refusal);
  });
});

describe('planChange', () => {
  function planned(change: MembershipChange): Membership {
    const result = planChange(before, change);
    if (!result.ok) throw new Error(result.error);
    checkMembership(result.value);
    return result.value;
  }

  it('adds a new incarnation under a removed id', () => {
    expect(planned({ kind: 'addLearner', identity: identityOf(6, 1) }).learners).toEqual([
      identityOf(4),
      identityOf(5),
      identityOf(6, 1),
    ]);
  });

  it('promotes through joint consensus and keeps the other learners', () => {
    expect(planned({ kind: 'promote', ids: ids(5) })).toEqual({
      ...before,
      voters: [identityOf(1), identityOf(2), identityOf(3), identityOf(5)],
      outgoing: before.voters,
      learners: [identityOf(4)],
    });
  });

  it('removes learners immediately and voters on leaving joint consensus', () => {
    const joint = planned({ kind: 'remove', ids: ids(2, 4) });
    expect(joint).toEqual({
      voters: [identityOf(1), identityOf(3)],
      outgoing: before.voters,
      learners: [identityOf(5)],
      removed: [identityOf(6), identityOf(4)],
    });
    expect(leaveJoint(joint)).toEqual({
      voters: [identityOf(1), identityOf(3)],
      outgoing: [],
      learners: [identityOf(5)],
      removed: [identityOf(6), identityOf(4), identityOf(2)],
    });
  });

  it('skips joint consensus if only learners change', () => {
    expect(planned({ kind: 'remove', ids: ids(4) }).outgoing).toEqual([]);
  });

  it('drops the oldest removed identity at the limit', () => {
    const removed = Array.from({ length: removedMembersMax }, (_, i) => identityOf(9, i));
    const result = planChange({ ...before, removed }, { kind: 'remove', ids: ids(4) });
    expect(result).toMatchObject({ ok: true, value: { removed: [...removed.slice(1), identityOf(4)] } });
  });
});

it('keeps memberships valid and consecutive quorums overlapping for any sequence of changes', () => {
  const anyChange = fc.oneof(
    fc.record({
      kind: fc.constant('addLearner' as const),
      identity: fc
        .tuple(fc.integer({ min: 1, max: 6 }), fc.nat({ max: 2 }))
        .map(([id, generation]) => identityOf(id, generation)),
    }),
    fc.record({
      kind: fc.constantFrom('promote' as const, 'remove' as const),
      ids: fc.array(fc.integer({ min: 1, max: 6 }).map(memberId), { maxLength: 3 }),
    }),
  );
  fc.assert(
    fc.property(fc.array(anyChange, { maxLength: 30 }), (changes) => {
      let membership: Membership = { ...emptyMembership, voters: [identityOf(1), identityOf(2)] };
      for (const change of changes) {
        const result = planChange(membership, change);
        if (!result.ok) continue;
        checkMembership(result.value);
        const isJoint = result.value.outgoing.length > 0;
        // Voters may change only through a joint membership that includes the old voters.
        expect(isJoint ? result.value.outgoing : result.value.voters).toEqual(membership.voters);
        membership = isJoint ? leaveJoint(result.value) : result.value;
        checkMembership(membership);
      }
    }),
  );
});
