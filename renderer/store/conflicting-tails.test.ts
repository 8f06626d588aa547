import { expect, it } from 'vitest';
import type { Action } from './action.ts';
import { findConflictingTails } from './conflicting-tails.ts';
import { initialLog, reduceLog } from './log.ts';
import { noon, sampleEntry, sampleMember, samplePage, sampleReport } from './testing/samples.ts';

const members = [1, 2, 3].map((id) =>
  sampleMember(id, { report: sampleReport({ term: 4, role: id === 2 ? 'leader' : 'follower' }) }),
);

/** 120 entries, followed by one entry for each of `terms`. */
function page(member: number, terms: readonly number[], commit: number) {
  const tail = terms.map((term, at) => sampleEntry(121 + at, { term }));
  const base = samplePage(member, { commit, applied: commit });
  return { ...base, last: 120 + terms.length, entries: [...base.entries, ...tail] };
}

function tailsOf(pages: ReturnType<typeof page>[], leader: number | null) {
  const action: Action = { kind: 'log.replaced', pages, atMs: noon };
  return [...findConflictingTails(reduceLog(initialLog, action), { members, leader }).values()];
}

it('finds entries from an earlier term that the leader does not have', () => {
  const pages = [page(1, [3, 3, 3], 120), page(2, [4, 4], 122), page(3, [4, 4], 122)];
  expect(tailsOf(pages, 2)).toEqual([{ member: 1, from: 121, to: 123, term: 3 }]);
});

it('ignores current-term entries not yet read from the leader', () => {
  expect(tailsOf([page(1, [4, 4, 4], 121), page(2, [4], 121)], 2)).toEqual([]);
});

it('reports nothing without a leader', () => {
  expect(tailsOf([page(1, [3], 120), page(2, [4], 121)], null)).toEqual([]);
});
