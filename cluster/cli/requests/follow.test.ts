import { expect, it, onTestFinished, vi } from 'vitest';
import { sampleRow } from '#api/testing/sample-requests.ts';
import { type RequestGap, requestFilter } from '#api/traffic/requests.ts';
import { fail, ok } from '#base/result.ts';
import { usageFailure } from '../shared/outcome.ts';
import { readBatches } from './follow.ts';
import type { RowPage, Sender } from './rows.ts';

const page = (ids: readonly number[], changes: Partial<RowPage>) =>
  ok({
    rows: ids.map((id) => sampleRow({ id, atMs: id })),
    gaps: [],
    hasMore: false,
    omittedSums: 0,
    ...changes,
  });
const gap = (fromMs: number, toMs: number | null): RequestGap => ({
  kind: 'memberUnresponsive',
  member: 1,
  fromMs,
  toMs,
  text: '',
});

it('reads each row and gap once, starts again after a reset, and ends with the instance', async () => {
  const errors = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => errors.mockRestore());
  const responses = [
    page([8], { next: 9, hasMore: true, gaps: [gap(8, null)] }),
    page([7], { next: 10, hasMore: true, gaps: [gap(8, null)] }),
    page([10], { next: 10, hasMore: true, gaps: [gap(1, 2), gap(8, null)] }),
    page([11], { next: 11, hasMore: true, gaps: [gap(1, 2), gap(8, 11)] }),
    page([], { next: 1, hasMore: true }),
    page([1], { next: 1, hasMore: true }),
    fail({ ...usageFailure('', ''), code: 'outcomeUnknown' }),
  ];
  const cursors: unknown[] = [];
  const send = async (_name: string, { after, before }: { after: number | null; before: number | null }) => {
    cursors.push([after, before]);
    return responses.shift();
  };
  const query = { ...requestFilter.parse({}), fromMs: null, toMs: null, count: 2 };
  const printed: unknown[] = [];
  for await (const batch of readBatches({ send } as Sender, query, new AbortController().signal))
    printed.push(
      ...(batch.ok ? [...batch.value.rows.map(({ id }) => id), ...batch.value.gaps] : [batch.error]),
    );
  expect(printed).toEqual([7, 8, gap(8, null), 10, 11, gap(8, 11), 1]);
  expect(cursors).toEqual([
    [null, null],
    [null, 8],
    [9, null],
    [10, null],
    [11, null],
    [0, null],
    [1, null],
  ]);
  expect(errors.mock.calls.join()).toMatch(/was reset.*has stopped/s);
});
