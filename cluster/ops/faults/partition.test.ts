import { expect, it } from 'vitest';
import { sidesOf } from './partition.ts';

it('isolates every group except the largest, and each unlisted member', () => {
  expect(sidesOf([1, 2, 3, 4, 5], [[1, 2], [3]])).toEqual({ ok: true, value: [[3], [4], [5]] });
  expect(sidesOf([1, 2, 3], [[1, 2, 3]])).toEqual({ ok: true, value: [] });
});

it('rejects unknown and duplicate members', () => {
  expect(sidesOf([1, 2, 3], [[1], [4]])).toEqual({ ok: false, error: 'There is no member 4.' });
  expect(sidesOf([1, 2, 3], [[1], [1, 2]])).toEqual({ ok: false, error: 'Member 1 is listed twice.' });
});
