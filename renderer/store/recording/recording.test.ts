import { describe, expect, it } from 'vitest';
import { sampleEnsemble, sampleMember, sampleReport } from '../testing/samples.ts';
import type { DecodedPart } from './decoded-part.ts';
import { nextPartToLoad, partAt } from './part-loading.ts';
import { stepsBetween } from './steps.ts';

/** The gap between parts 5 and 6 simulates system sleep. */
const parts = [
  { part: 4, fromMs: 0, toMs: 30_000 },
  { part: 5, fromMs: 30_000, toMs: 60_000 },
  { part: 6, fromMs: 90_000, toMs: 95_000 },
];

function loaded(...spans: readonly (readonly [number, number])[]): ReadonlyMap<number, DecodedPart> {
  const empty = { fromMs: 0, frames: [], steps: [], seconds: [], events: [] };
  return new Map(spans.map(([part, toMs]) => [part, { ...empty, part, toMs }]));
}

describe('recording parts', () => {
  it('resolve to the next part in a gap and to null outside the recording', () => {
    const found = [-1, 10, 30_001, 70_000, 95_001].map((atMs) => partAt(parts, atMs)?.part ?? null);
    expect(found).toEqual([null, 4, 5, 6, null]);
  });

  it('load in the order current, next, previous', () => {
    const order = [loaded(), loaded([5, 60_000]), loaded([5, 60_000], [6, 95_000])];
    expect(order.map((known) => nextPartToLoad(parts, { loaded: known, atMs: 40_000 }))).toEqual([5, 6, 4]);
  });

  it('reload when they have grown', () => {
    const known = loaded([4, 30_000], [5, 60_000], [6, 92_000]);
    expect([91_500, 90_500].map((atMs) => nextPartToLoad(parts, { loaded: known, atMs }))).toEqual([6, null]);
  });
});

it('derives votes from member reports and ignores restarted processes', () => {
  const now = (report: Parameters<typeof sampleReport>[0]) =>
    sampleEnsemble({ members: [sampleMember(1, { report: sampleReport(report) })] });
  const before = now({ term: 3, votedFor: 2, leader: 2 });
  const kinds = [
    now({ term: 4, votedFor: 3, leader: null }),
    now({ term: 4, votedFor: null, leader: null }),
    now({ term: 4, votedFor: 3, leader: 3 }),
    now({ term: 4, votedFor: 3, leader: 3, life: 2 }),
  ].map((after) => stepsBetween(before, after, 1).map(({ kind }) => kind));
  expect(kinds).toEqual([['votes'], [], ['votes', 'follows'], []]);
});
