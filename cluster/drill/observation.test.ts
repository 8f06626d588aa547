import { expect, it } from 'vitest';
import { type PastLook, withLook } from './observation.ts';
import { ensembleWith } from './testing/sample.ts';

it('retains one sample per second for 90 seconds', () => {
  let looks: readonly PastLook[] = [];
  for (let atMs = 0; atMs <= 200_000; atMs += 250)
    looks = withLook(looks, { atMs, ensemble: ensembleWith() });
  expect(looks.map(({ atMs }) => atMs)).toEqual(Array.from({ length: 91 }, (_, at) => 110_000 + at * 1_000));
});
