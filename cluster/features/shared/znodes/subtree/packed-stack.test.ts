import { expect, it } from 'vitest';
import { PackedStack } from './packed-stack.ts';

it.each([0, 1, 1_000, 2_345])('returns %i records in reverse order', (count) => {
  const records = Array.from({ length: count }, (_, index) => ({
    path: `/名${index}`,
    mzxid: 2 ** 52 + index,
  }));
  const stack = new PackedStack<(typeof records)[number]>();
  for (const record of records) stack.push(record);
  expect(stack.length).toBe(count);
  expect([...stack]).toEqual(records.toReversed());
});
