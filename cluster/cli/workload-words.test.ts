import { expect, it } from 'vitest';
import type { WorkloadVerdict } from '../api/workload.ts';
import { verdictText } from './workload-words.ts';

const verdict: WorkloadVerdict = {
  ...{ acknowledged: 900, unknown: 0, refused: 0, resurrected: 0, phantom: 0, duplicate: 0 },
  ...{ lost: [], lostCount: 0, lostByCut: 0, lostSpanMs: 0, unjudged: 0, broken: [] },
  ...{ read: 3, unread: [] },
  linearizability: { verdict: 'ok', summary: '', counterExample: null },
};

it('calls nothing safe that nobody looked at', () => {
  const first = (change: Partial<WorkloadVerdict>) => verdictText({ ...verdict, ...change }).split('\n')[0];
  expect(first({})).toBe('900 writes were acknowledged; none is lost.');
  expect(first({ unjudged: 900 })).toBe(
    '900 writes were acknowledged; whether 900 of them are there is NOT KNOWN.',
  );
  expect(first({ unjudged: 100, lostCount: 2 })).toBe(
    '900 writes were acknowledged; whether 100 of them are there is NOT KNOWN. Of the others 2 are LOST.',
  );
});
