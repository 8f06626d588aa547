import { expect, it } from 'vitest';
import { Series } from './series.ts';

const znodes = (value: number, member = 1) => ({ member, metric: 'znodes', value }) as const;

it('keeps the newest samples, with null for missing values', () => {
  const series = new Series({ stepMs: 1_000, length: 3 });
  series.add(1_000, [znodes(1)]);
  series.add(2_000, [znodes(2), znodes(20, 2)]);
  series.add(3_000, []);
  series.add(4_000, [znodes(4.123456, 2)]);
  expect(series.block({ from: 0, to: series.count })).toEqual({
    stepMs: 1_000,
    timesMs: [2_000, 3_000, 4_000],
    columns: [
      { member: 1, metric: 'znodes', values: [2, null, null] },
      { member: 2, metric: 'znodes', values: [20, null, 4.123] },
    ],
  });
});

it('drops a metric that has no value in the retained samples', () => {
  const series = new Series({ stepMs: 1_000, length: 2 });
  series.add(1_000, [znodes(1)]);
  for (const atMs of [2_000, 3_000, 4_000]) series.add(atMs, [znodes(9, 2)]);
  expect(series.block({ from: 0, to: 4 }).columns.map(({ member }) => member)).toEqual([2]);
});
