import { expect, it } from 'vitest';
import type { EnsembleView } from '../api/ensemble.ts';
import { compareDigests, type DigestComparison } from './digests.ts';
import { ensembleWith, memberWith, reportWith } from './testing/sample.ts';

/** An ensemble with the given applied indexes. `digest` and `incarnation` apply to member 3. */
function ensembleAt(indexes: readonly number[], { digest = 'same', incarnation = 'c', checkpoint = 0 } = {}) {
  return ensembleWith({
    members: indexes.map((applied, position) => {
      const isThird = position === 2;
      const state = { digest: isThird ? digest : 'same', incarnation: isThird ? incarnation : 'a' };
      return memberWith(position + 1, {
        report: reportWith(position + 1, {
          applied,
          checkpoint: { index: checkpoint, digest: 'then' },
          ...state,
        }),
      });
    }),
  });
}

function compareInOrder(...views: readonly EnsembleView[]): DigestComparison | null {
  return views.reduce<DigestComparison | null>((last, view) => compareDigests(view, last), null);
}

const unaligned = ensembleAt([21, 22, 23]);

it('keeps the result from the last index that the voters had in common', () => {
  expect(compareInOrder(unaligned)).toMatchObject({ result: 'equal', index: 0 });
  expect(compareInOrder(ensembleAt([20, 20, 20]), unaligned, unaligned)).toMatchObject({
    result: 'equal',
    index: 20,
  });
  const differing = ensembleAt([20, 20, 20], { digest: 'other' });
  expect(compareInOrder(ensembleAt([19, 19, 19]), differing, unaligned)).toMatchObject({
    result: 'different',
    index: 20,
  });
  expect(compareInOrder(differing, ensembleAt([21, 21, 21]))).toMatchObject({ result: 'equal', index: 21 });
  expect(
    compareInOrder(ensembleAt([20, 20, 20]), ensembleAt([31, 32, 33], { checkpoint: 30 })),
  ).toMatchObject({ index: 30 });
});

it('discards the result when a voter has a new incarnation', () => {
  const earlier = ensembleAt([20, 20, 20], { incarnation: 'earlier' });
  expect(compareInOrder(earlier, unaligned)).toMatchObject({ index: 0 });
});
