// @module-tag sampled
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ByteReader, MalformedInput } from './bytes.ts';
import { incarnation, memberId } from './ids.ts';
import {
  checkMembership,
  emptyMembership,
  findMemberIdentity,
  findMembershipError,
  isVoter,
  type MemberIdentity,
  type Membership,
  memberIdentities,
  wasRemoved,
} from './membership.ts';
import { encodeMembershipRecord, readMembershipRecord } from './membership-codec.ts';

function identity(id: number, generation = 0): MemberIdentity {
  return { id: memberId(id), incarnation: incarnation(id * 100 + generation) };
}

const joint: Membership = {
  voters: [identity(1), identity(4)],
  outgoing: [identity(1), identity(2)],
  learners: [identity(3)],
  removed: [identity(5), identity(3, 1)],
};

/** Generates valid memberships by assigning one role to each id. */
const anyMembership = fc
  .record({
    roles: fc.array(fc.constantFrom('voter', 'outgoing', 'both', 'learner', 'none'), { maxLength: 30 }),
    incarnations: fc.array(fc.nat({ max: 2 ** 40 }), { minLength: 30, maxLength: 30 }),
  })
  .map(({ roles, incarnations }): Membership => {
    const withRole = (...kinds: readonly string[]) =>
      roles.flatMap((kind, i) =>
        kinds.includes(kind) ? [{ id: memberId(i + 1), incarnation: incarnation(incarnations[i] ?? 0) }] : [],
      );
    const voters = withRole('voter', 'both');
    const outgoing = voters.length === 0 ? [] : withRole('outgoing', 'both');
    return { voters, outgoing, learners: withRole('learner'), removed: withRole('none') };
  });

describe('Membership', () => {
  it('lists each voter and learner once, sorted by id', () => {
    expect(memberIdentities(joint).map(({ id }) => id)).toEqual([1, 2, 3, 4]);
    expect([findMemberIdentity(joint, memberId(3)), findMemberIdentity(joint, memberId(5))]).toEqual([
      identity(3),
      null,
    ]);
  });

  it('treats incoming and outgoing members as voters', () => {
    expect([1, 2, 3, 4, 5].map((id) => isVoter(joint, memberId(id)))).toEqual([
      true,
      true,
      false,
      true,
      false,
    ]);
  });

  it('tracks removal by incarnation, not by member id', () => {
    expect([wasRemoved(joint, identity(3, 1)), wasRemoved(joint, identity(3))]).toEqual([true, false]);
  });

  it.each([
    ['member ids are unsorted or repeated', { voters: [identity(2), identity(1)] }],
    ['member ids are unsorted or repeated', { voters: [identity(1), identity(1)] }],
    ['a member id has two incarnations', { voters: [identity(1)], outgoing: [identity(1, 1)] }],
    ['a member is both learner and voter', { voters: [identity(1)], learners: [identity(1)] }],
    ['a removed member is still listed', { voters: [identity(1)], removed: [identity(1)] }],
    ['joint membership has no incoming voters', { outgoing: [identity(1)] }],
  ])('is invalid when %s', (error, parts) => {
    const membership = { ...emptyMembership, ...parts };
    expect(findMembershipError(membership)).toBe(error);
    expect(() => checkMembership(membership)).toThrow(error);
    const bytes = encodeMembershipRecord({ membership, cause: 'changed' });
    expect(() => readMembershipRecord(new ByteReader(bytes))).toThrow(error);
  });
});

describe('membership codec', () => {
  it('round-trips a record', () => {
    const anyCause = fc.constantFrom('founded' as const, 'changed' as const, 'recovered' as const);
    fc.assert(
      fc.property(anyMembership, anyCause, (membership, cause) => {
        const reader = new ByteReader(encodeMembershipRecord({ membership, cause }));
        expect(readMembershipRecord(reader)).toEqual({ membership, cause });
        reader.expectEnd();
      }),
    );
  });

  it('throws only MalformedInput for truncated or corrupt input', () => {
    fc.assert(
      fc.property(anyMembership, fc.nat(), fc.nat({ max: 255 }), (membership, i, value) => {
        const bytes = encodeMembershipRecord({ membership, cause: 'founded' }).slice();
        const read = (input: Uint8Array) => () => readMembershipRecord(new ByteReader(input));
        expect(read(bytes.subarray(0, i % bytes.length))).toThrow(MalformedInput);
        bytes[i % bytes.length] = value;
        try {
          read(bytes)();
        } catch (failure) {
          expect(failure).toBeInstanceOf(MalformedInput);
        }
      }),
    );
  });
});
