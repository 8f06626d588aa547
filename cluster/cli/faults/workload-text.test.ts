import { expect, it } from 'vitest';
import type { WorkloadVerdict } from '#api/workload/workload.ts';
import { hasFailed, verdictText } from './workload-text.ts';

const verdict: WorkloadVerdict = {
  acknowledged: 900,
  unknown: 0,
  refused: 0,
  resurrected: 0,
  phantom: 0,
  foreignZnodes: 0,
  failed: 0,
  duplicate: 0,
  lost: [],
  lostCount: 0,
  lostByCut: 0,
  lostSpanMs: 0,
  unjudged: 0,
  broken: [],
  read: 3,
  unread: [],
  linearizability: { verdict: 'ok', summary: '', counterExample: null },
};

it('counts the lost writes that only the accounts have', () => {
  const withLocks = { ...verdict, lostInAccounts: 7 };
  expect(verdictText(withLocks).split('\n').slice(0, 2)).toEqual([
    '900 writes were acknowledged; 7 were LOST.',
    '  7 of the lost writes left no trace in the final tree, such as those to locks.',
  ]);
  expect(hasFailed(withLocks)).toBe(true);
});

it('does not report unverified writes as durable', () => {
  const first = (change: Partial<WorkloadVerdict>) => verdictText({ ...verdict, ...change }).split('\n')[0];
  expect(first({})).toBe('900 writes were acknowledged; none were lost.');
  expect(first({ unjudged: 900 })).toBe('900 writes were acknowledged; 900 could NOT BE VERIFIED.');
  expect(first({ unjudged: 100, lostCount: 2 })).toBe(
    '900 writes were acknowledged; 100 could NOT BE VERIFIED. Of the rest, 2 were LOST.',
  );
});
