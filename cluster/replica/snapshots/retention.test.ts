import { describe, expect, it } from 'vitest';
import { logIndex, term } from '../../base/ids.ts';
import { emptyMembership } from '../../base/membership.ts';
import { countWithin, firstToKeep, keptInMemory } from './retention.ts';

const at = (...indexes: readonly number[]) => indexes.map(logIndex);

describe('firstToKeep', () => {
  it.each([
    ['the whole log if there is only one snapshot', at(100), 0, at(), 1],
    ['entries after the second-newest snapshot', at(300, 200, 100), 0, at(), 201],
    ['entries for lagging followers', at(300, 200, 100), 150, at(), 151],
    ['entries after a pinned snapshot', at(300, 200, 100), 0, at(100), 101],
    ['the whole log if it is shorter than the retention', at(300, 200), 1_000, at(), 1],
  ])('retains %s', (_what, snapshots, logEntriesKept, held, first) => {
    const [taken = logIndex(0)] = snapshots;
    expect(firstToKeep({ taken, snapshots, logEntriesKept, held })).toBe(first);
  });

  it('ignores newer snapshots that were fetched but not installed', () => {
    const state = { snapshots: at(900, 700, 500, 300), logEntriesKept: 100, held: at() };
    expect(firstToKeep({ ...state, taken: logIndex(500) })).toBe(301);
  });
});

describe('trimRestoredLog', () => {
  const entries = [3, 4, 5, 6, 7].map((index) => ({
    index: logIndex(index),
    term: term(index > 4 ? 2 : 1),
    kind: 'noop' as const,
    payload: new Uint8Array(0),
  }));
  const base = { index: logIndex(2), term: term(1) };
  const snapshot = { index: logIndex(6), term: term(2), membership: emptyMembership };
  const restored = { hardState: null, base, entries, snapshot, votingBound: null };

  it.each([
    ['only the entries after the snapshot', 0, 6, [7]],
    ['the configured number of entries before the snapshot', 1, 5, [6, 7]],
    ['the whole log if it fits the retention', 4, 2, [3, 4, 5, 6, 7]],
  ])('keeps %s', (_what, logEntriesKept, baseIndex, indexes) => {
    const kept = keptInMemory(restored, logEntriesKept);
    expect([kept.base.index, kept.entries.map(({ index }) => index)]).toEqual([baseIndex, indexes]);
    expect(kept.base.term).toBe(baseIndex > 4 ? 2 : 1);
  });

  it('keeps the whole log if there is no snapshot', () => {
    const whole = { ...restored, snapshot: null };
    expect(keptInMemory(whole, 0)).toBe(whole);
  });
});

describe('countWithin', () => {
  it.each([
    ['all entries if they fit exactly', 6, 3],
    ['only the last entries that fit', 5, 2],
    ['none if the last entry is too large', 2, 0],
  ])('counts %s', (_what, bytesMax, count) => {
    const entries = [1, 2, 3].map((length) => ({ payload: new Uint8Array(length) }));
    expect(countWithin(entries, bytesMax)).toBe(count);
  });
});
