// @module-tag sampled
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { logIndex, term } from '#base/ids.ts';
import { emptyMembership } from '#base/membership.ts';
import { ReplicatedLog } from './log.ts';
import { Members } from './members.ts';
import { entriesOf, logBaseOf } from './testing/entries.ts';
import { identityOf } from './testing/identities.ts';

function logOf(
  terms: readonly number[],
  base: readonly [index: number, term: number] = [0, 0],
): ReplicatedLog {
  const logBase = logBaseOf(base);
  const log = new ReplicatedLog(
    logBase,
    new Members(identityOf(1), { ...logBase, membership: emptyMembership }),
  );
  for (const entry of entriesOf(terms, base[0])) log.append(entry);
  log.takeWritten();
  return log;
}

const risingTerms = fc.array(fc.nat({ max: 2 }), { maxLength: 12 }).map((steps) => {
  let current = 1;
  return steps.map((step) => {
    current += step;
    return current;
  });
});

describe('ReplicatedLog', () => {
  it('returns the terms of its base and entries, and null elsewhere', () => {
    const log = logOf([3, 4], [10, 2]);
    expect([9, 10, 11, 12, 13].map((index) => log.termAt(logIndex(index)))).toEqual([null, 2, 3, 4, null]);
    expect([log.first, log.last, log.lastTerm]).toEqual([11, 12, 4]);
  });

  it('uses the base term as lastTerm when empty', () => {
    expect(logOf([], [10, 2])).toMatchObject({ first: 11, last: 10, lastTerm: 2 });
  });

  it('clamps a slice to the existing entries', () => {
    const log = logOf([1, 1, 2, 2], [5, 1]);
    const indexes = (from: number, upTo: number) =>
      log.slice(logIndex(from), logIndex(upTo)).map((entry) => entry.index);
    expect(indexes(7, 8)).toEqual([7, 8]);
    expect(indexes(1, 6)).toEqual([6]);
    expect(indexes(9, 99)).toEqual([9]);
    expect(indexes(10, 12)).toEqual([]);
    expect(indexes(1, 3)).toEqual([]);
  });

  it('rejects gaps and decreasing terms', () => {
    const [entry] = entriesOf([1], 4);
    const [older] = entriesOf([1], 1);
    if (entry === undefined || older === undefined) throw new Error('no entries');
    expect(() => logOf([1]).append(entry)).toThrow('gap in the log');
    expect(() => logOf([2]).append(older)).toThrow('terms decrease');
  });

  it('returns appended and replacement entries once from takeWritten', () => {
    const log = logOf([1, 1, 1]);
    expect(log.takeWritten()).toEqual([]);
    log.truncateFrom(logIndex(2));
    for (const entry of entriesOf([2, 2], 1)) log.append(entry);
    expect(log.takeWritten()).toEqual(entriesOf([2, 2], 1));
    expect(log.takeWritten()).toEqual([]);
  });

  it('omits entries appended and truncated in the same step', () => {
    const log = logOf([1]);
    for (const entry of entriesOf([1, 1], 1)) log.append(entry);
    log.truncateFrom(logIndex(2));
    for (const entry of entriesOf([3], 1)) log.append(entry);
    expect(log.takeWritten()).toEqual(entriesOf([3], 1));
  });
});

describe('a compacted log', () => {
  it('keeps the suffix and the term of the preceding entry', () => {
    const log = logOf([1, 2, 2, 3]);
    log.compactTo(logIndex(3));
    expect([log.base, log.first, log.last]).toEqual([{ index: 2, term: 2 }, 3, 4]);
    expect(log.slice(logIndex(1), logIndex(9))).toEqual(entriesOf([2, 3], 2));
    log.compactTo(logIndex(2));
    expect(log.first).toBe(3);
  });

  it('can be empty', () => {
    const log = logOf([1, 2]);
    log.compactTo(logIndex(3));
    expect([log.base, log.last, log.lastTerm]).toEqual([{ index: 2, term: 2 }, 2, 2]);
  });

  it('restarts after a snapshot and discards pending writes', () => {
    const log = logOf([1, 2]);
    for (const entry of entriesOf([3], 2)) log.append(entry);
    log.restartAfter({ ...logBaseOf([9, 4]), membership: emptyMembership });
    expect([log.first, log.last, log.lastTerm, log.takeWritten()]).toEqual([10, 9, 4, []]);
  });
});

describe('a log with packed entries', () => {
  it('returns the same results as an unpacked log', () => {
    const terms = Array.from({ length: 3_000 }, (_, i) => 1 + Math.floor(i / 700));
    const plain = logOf(terms);
    const packed = logOf(terms);
    for (let applied = 1; applied <= 2_900; applied += 37) packed.packApplied(logIndex(applied));
    const ranges = [
      [1, 3_000],
      [500, 700],
      [2_000, 2_600],
      [2_900, 3_100],
      [5, 4],
    ] as const;
    const queryAll = (log: ReplicatedLog) => [
      ...ranges.map(([from, upTo]) => log.slice(logIndex(from), logIndex(upTo))),
      terms.map((_, i) => log.termAt(logIndex(i))),
      [1, 2, 3, 4, 5].map((i) => log.lastPossibleMatch({ index: log.last, term: term(i) })),
      [log.first, log.last, log.lastTerm],
    ];
    for (const first of [1, 1_000, 2_990]) {
      for (const log of [plain, packed]) log.compactTo(logIndex(first));
      expect(queryAll(packed)).toEqual(queryAll(plain));
    }
  });

  it('refuses to truncate packed entries', () => {
    const log = logOf(Array.from({ length: 1_000 }, () => 1));
    log.packApplied(logIndex(1_000));
    expect(() => log.truncateFrom(logIndex(100))).toThrow('cannot truncate applied entries');
  });
});

describe('lastPossibleMatch', () => {
  it('agrees with a linear backward search', () => {
    fc.assert(
      fc.property(
        risingTerms,
        fc.nat({ max: 15 }),
        fc.integer({ min: 1, max: 12 }),
        (terms, index, maxTerm) => {
          let expected = Math.min(index, terms.length);
          while (expected > 0 && (terms[expected - 1] ?? 0) > maxTerm) expected -= 1;
          expect(logOf(terms).lastPossibleMatch({ index: logIndex(index), term: term(maxTerm) })).toBe(
            expected,
          );
        },
      ),
    );
  });

  it('returns null if the match precedes the base', () => {
    const log = logOf([4, 5], [10, 3]);
    const matchOf = (index: number, maxTerm: number) =>
      log.lastPossibleMatch({ index: logIndex(index), term: term(maxTerm) });
    expect([matchOf(9, 3), matchOf(12, 2), matchOf(10, 3), matchOf(12, 4)]).toEqual([null, null, 10, 11]);
  });

  it('never skips the last common entry on either side', () => {
    fc.assert(
      fc.property(risingTerms, risingTerms, risingTerms, (shared, left, right) => {
        const top = shared.at(-1) ?? 0;
        const ours = logOf([...shared, ...left.map((termValue) => top + termValue * 2)]);
        const theirs = logOf([...shared, ...right.map((termValue) => top + termValue * 2 + 1)]);
        const hint = theirs.lastPossibleMatch({ index: ours.last, term: ours.lastTerm });
        expect(hint).toBeGreaterThanOrEqual(shared.length);
        const hintTerm = hint === null ? null : theirs.termAt(hint);
        if (hint === null || hintTerm === null) throw new Error('a hint outside the log');
        expect(ours.lastPossibleMatch({ index: hint, term: hintTerm })).toBeGreaterThanOrEqual(shared.length);
      }),
    );
  });
});
