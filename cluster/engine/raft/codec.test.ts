// @module-tag sampled
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Entry } from '#base/entry.ts';
import { incarnation, logIndex, memberId, term } from '#base/ids.ts';
import { emptyMembership } from '#base/membership.ts';
import { encodeMembershipRecord } from '#base/membership-codec.ts';
import { sampleSize } from '#build/sample-size.ts';
import {
  decodeHardState,
  encodeHardState,
  encodeInitialHardState,
} from '#engine/consensus/hard-state-codec.ts';
import { raftCodec } from './codec.ts';
import type { RaftMessage } from './messages.ts';

const anyTerm = fc.nat({ max: 2 ** 21 - 1 }).map(term);
const anyIndex = fc
  .maxSafeNat()
  .filter((value) => value < Number.MAX_SAFE_INTEGER - 100)
  .map(logIndex);
const anyCount = fc.maxSafeNat();
const kinds = ['command', 'noop', 'membership'] as const;
const anyRecord = encodeMembershipRecord({
  membership: { ...emptyMembership, voters: [{ id: memberId(1), incarnation: incarnation(2 ** 40) }] },
  cause: 'changed',
});
const anyVerdict = fc.constantFrom('granted' as const, 'refused' as const);

const anyAppend = fc
  .record({
    terms: fc.array(fc.nat({ max: 1_000 }), { maxLength: 6 }),
    payloads: fc.array(fc.uint8Array({ maxLength: 40 }), { minLength: 6, maxLength: 6 }),
    previousIndex: anyIndex,
    previousTerm: fc.nat({ max: 1_000 }),
    commit: anyIndex,
  })
  .map(({ terms, payloads, previousIndex, previousTerm, commit }): RaftMessage => {
    const sortedTerms = [...terms]
      .sort((left, right) => left - right)
      .map((termValue) => termValue + previousTerm);
    const entries = sortedTerms.map(
      (termValue, i): Entry => ({
        index: logIndex(previousIndex + i + 1),
        term: term(termValue),
        kind: kinds[i % 3] ?? 'command',
        payload: i % 3 === 2 ? anyRecord : (payloads[i] ?? new Uint8Array(0)),
      }),
    );
    const leaderTerm = term(sortedTerms.at(-1) ?? previousTerm);
    return {
      kind: 'appendEntries',
      term: leaderTerm,
      previousIndex,
      previousTerm: term(previousTerm),
      commit,
      entries,
    };
  });

const anyMessage: fc.Arbitrary<RaftMessage> = fc.oneof(
  fc.record({
    kind: fc.constant('preVote' as const),
    term: anyTerm,
    lastIndex: anyIndex,
    lastTerm: anyTerm,
  }),
  fc.record({
    kind: fc.constant('requestVote' as const),
    term: anyTerm,
    lastIndex: anyIndex,
    lastTerm: anyTerm,
    reason: fc.constantFrom('noLeader' as const, 'handedOver' as const),
  }),
  fc.record({ kind: fc.constant('preVoteReply' as const), term: anyTerm, verdict: anyVerdict }),
  fc.record({ kind: fc.constant('requestVoteReply' as const), term: anyTerm, verdict: anyVerdict }),
  anyAppend,
  fc.record({ kind: fc.constant('appendAccepted' as const), term: anyTerm, match: anyIndex }),
  fc.tuple(anyTerm, anyIndex, fc.nat({ max: 100 }), anyTerm).map(
    ([termValue, hintIndex, distance, hintTerm]): RaftMessage => ({
      kind: 'appendRejected',
      term: termValue,
      previousIndex: logIndex(hintIndex + distance + (hintIndex === 0 ? 1 : 0)),
      hintIndex,
      hintTerm,
    }),
  ),
  fc.record({
    kind: fc.constant('heartbeat' as const),
    term: anyTerm,
    commit: anyIndex,
    match: anyIndex,
    sent: anyIndex,
    round: anyCount,
  }),
  fc.record({
    kind: fc.constant('heartbeatReply' as const),
    term: anyTerm,
    round: anyCount,
    sent: anyIndex,
    received: anyIndex,
  }),
  fc.record({ kind: fc.constant('commitNotice' as const), term: anyTerm, commit: anyIndex }),
  fc.record({ kind: fc.constant('readRequest' as const), term: anyTerm, ticket: anyCount }),
  fc.record({
    kind: fc.constant('readReply' as const),
    term: anyTerm,
    ticket: anyCount,
    index: fc.option(anyIndex, { nil: null }),
  }),
  fc.record({ kind: fc.constant('staleTerm' as const), term: anyTerm }),
  fc.record({ kind: fc.constant('timeoutNow' as const), term: anyTerm }),
  fc.record({
    kind: fc.constant('snapshotOffer' as const),
    term: anyTerm,
    index: anyIndex,
    snapshotTerm: anyTerm,
  }),
  fc.record({ kind: fc.constant('lastRequest' as const), term: anyTerm, nonce: anyCount }),
  fc.record({ kind: fc.constant('lastReply' as const), term: anyTerm, nonce: anyCount, last: anyIndex }),
);

function decodeError(bytes: Uint8Array): string {
  const decoded = raftCodec.decode(bytes);
  return decoded.ok ? `accepted: ${decoded.value.kind}` : decoded.error;
}

describe('messages', () => {
  it('round-trip through the codec', () => {
    fc.assert(
      fc.property(anyMessage, (message) => {
        expect(raftCodec.decode(raftCodec.encode(message))).toEqual({ ok: true, value: message });
      }),
      { numRuns: sampleSize({ quick: 100, full: 1_000 }) },
    );
  });

  it('are rejected if truncated or followed by extra bytes', () => {
    fc.assert(
      fc.property(anyMessage, fc.nat(), (message, i) => {
        const bytes = raftCodec.encode(message);
        expect(raftCodec.decode(bytes.subarray(0, i % bytes.length)).ok).toBe(false);
        expect(raftCodec.decode(Uint8Array.of(...bytes, 0)).ok).toBe(false);
      }),
    );
  });

  it('decode without throwing when a byte is corrupt', () => {
    fc.assert(
      fc.property(anyMessage, fc.nat(), fc.nat({ max: 255 }), (message, i, value) => {
        const bytes = raftCodec.encode(message).slice();
        bytes[i % bytes.length] = value;
        expect(typeof raftCodec.decode(bytes).ok).toBe('boolean');
      }),
      { numRuns: sampleSize({ quick: 100, full: 1_000 }) },
    );
  });

  it('decode without throwing when the bytes are random', () => {
    fc.assert(
      fc.property(fc.nat({ max: 18 }), fc.uint8Array({ maxLength: 80 }), (kind, rest) => {
        expect(typeof raftCodec.decode(Uint8Array.of(kind, ...rest)).ok).toBe('boolean');
      }),
      { numRuns: sampleSize({ quick: 200, full: 2_000 }) },
    );
  });

  it('are rejected with a specific reason', () => {
    const append = raftCodec.encode({
      kind: 'appendEntries',
      term: term(2),
      previousIndex: logIndex(1),
      previousTerm: term(2),
      commit: logIndex(0),
      entries: [{ index: logIndex(2), term: term(2), kind: 'noop', payload: new Uint8Array(0) }],
    });
    const withByte = (i: number, value: number) => {
      const bytes = append.slice();
      bytes[i] = value;
      return bytes;
    };
    const termOfEntryAt = append.length - 4 - 1 - 1;
    expect([
      decodeError(new Uint8Array(0)),
      decodeError(withByte(0, 99)),
      decodeError(withByte(1, 1)),
      decodeError(withByte(termOfEntryAt, 1)),
      decodeError(withByte(termOfEntryAt, 3)),
      decodeError(withByte(append.length - 4, 255)),
      decodeError(withByte(append.length - 10, 9)),
    ]).toEqual([
      'needs 1 bytes, has 0',
      'unknown message kind',
      'term out of range',
      'entry terms decrease',
      'entry term exceeds the leader term',
      expect.stringContaining('negative length'),
      expect.stringMatching(/impossible vector length/),
    ]);
  });

  it('are rejected if they contain an invalid membership', () => {
    const identity = { id: memberId(1), incarnation: incarnation(1) };
    const both = { ...emptyMembership, voters: [identity], learners: [identity] };
    const payloads = [
      new Uint8Array(3),
      Uint8Array.of(...anyRecord, 0),
      encodeMembershipRecord({ membership: both, cause: 'changed' }),
    ];
    const errors = payloads.map((payload) => {
      const entry: Entry = { index: logIndex(1), term: term(1), kind: 'membership', payload };
      const position = { previousIndex: logIndex(0), previousTerm: term(0), commit: logIndex(0) };
      return decodeError(
        raftCodec.encode({ kind: 'appendEntries', term: term(1), ...position, entries: [entry] }),
      );
    });
    expect(errors).toEqual([
      'unsupported membership format 0',
      '1 bytes after the end',
      'a member is both learner and voter',
    ]);
  });

  it('are rejected if an appendRejected names index 0 or has a hint beyond its index', () => {
    const rejection = { kind: 'appendRejected', term: term(1), hintTerm: term(1) } as const;
    for (const [previousIndex, hintIndex] of [
      [0, 0],
      [3, 4],
    ] as const) {
      const message = {
        ...rejection,
        previousIndex: logIndex(previousIndex),
        hintIndex: logIndex(hintIndex),
      };
      expect(decodeError(raftCodec.encode(message))).toBe('invalid appendRejected indexes');
    }
  });
});

describe('hard state', () => {
  it('round-trips through the codec', () => {
    fc.assert(
      fc.property(
        anyTerm,
        fc.option(fc.integer({ min: 1, max: 255 }), { nil: null }),
        fc.nat({ max: 2 ** 48 - 1 }),
        (termValue, vote, generation) => {
          const identity = { id: memberId(vote ?? 1), incarnation: incarnation(generation) };
          const hardState = { term: termValue, votedFor: vote === null ? null : identity };
          expect(decodeHardState(encodeHardState(hardState))).toEqual({ ok: true, value: hardState });
        },
      ),
    );
  });

  it('starts at term 1 with no vote after bootstrap', () => {
    expect(decodeHardState(encodeInitialHardState())).toEqual({
      ok: true,
      value: { term: 1, votedFor: null },
    });
  });

  it('is rejected if its version or length is wrong', () => {
    const bytes = encodeHardState({
      term: term(3),
      votedFor: { id: memberId(2), incarnation: incarnation(7) },
    });
    expect(decodeHardState(Uint8Array.of(9, ...bytes.subarray(1))).ok).toBe(false);
    expect(decodeHardState(bytes.subarray(0, 5)).ok).toBe(false);
    expect(decodeHardState(Uint8Array.of(...bytes, 0)).ok).toBe(false);
  });
});
