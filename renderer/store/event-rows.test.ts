import { expect, it } from 'vitest';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import { eventRows } from './event-rows.ts';
import { sampleEvent } from './testing/samples.ts';

const sameKind = (a: EnsembleEvent, b: EnsembleEvent) => a.kind === b.kind;

function read(sequences: readonly number[], kinds: string, shown = sequences): readonly string[] {
  const all = sequences.map((sequence, at) =>
    sampleEvent(sequence, { kind: kinds[at] === 'a' ? 'memberStarted' : 'memberStopped' }),
  );
  const rows = eventRows({ all, shown: all.filter(({ sequence }) => shown.includes(sequence)) }, sameKind);
  return rows.map((row) =>
    row.kind === 'gap'
      ? `${row.count} missing`
      : `${row.event.sequence}${row.same.length > 0 ? ` ×${row.same.length + 1}` : ''}`,
  );
}

it('collapses three or more consecutive duplicates', () => {
  expect(read([1, 2, 3, 4, 5, 6], 'aaabba')).toEqual(['3 ×3', '4', '5', '6']);
});

it('reports missing events regardless of the filter', () => {
  expect(read([4, 5, 9], 'aaa')).toEqual(['3 missing', '4', '5', '3 missing', '9']);
  expect(read([1, 5, 9], 'aaa', [9])).toEqual(['6 missing', '9']);
});
