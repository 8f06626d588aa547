import { expect, it } from 'vitest';
import type { EnsembleView } from '../api/ensemble.ts';
import { type Comparison, compareDigests } from './digests.ts';
import { ensembleWith, memberWith, reportWith } from './testing/sample.ts';

/** An ensemble with the given applied indexes. `digest` and `incarnation` apply to member 3. */
function at(places: readonly number[], { digest = 'same', incarnation = 'c', checkpoint = 0 } = {}) {
  return ensembleWith({
    members: places.map((applied, place) => {
      const isThird = place === 2;
      const own = { digest: isThird ? digest : 'same', incarnation: isThird ? incarnation : 'a' };
      return memberWith(place + 1, {
        report: reportWith(place + 1, { applied, checkpoint: { index: checkpoint, digest: 'then' }, ...own }),
      });
    }),
  });
}

function after(...views: readonly EnsembleView[]): Comparison | null {
  return views.reduce<Comparison | null>((last, view) => compareDigests(view, last), null);
}

const apart = at([21, 22, 23]);

it('keeps the result from the last index that the voters had in common', () => {
  expect(after(apart)).toMatchObject({ found: 'equal', place: 0 });
  expect(after(at([20, 20, 20]), apart, apart)).toMatchObject({ found: 'equal', place: 20 });
  const differing = at([20, 20, 20], { digest: 'other' });
  expect(after(at([19, 19, 19]), differing, apart)).toMatchObject({ found: 'different', place: 20 });
  expect(after(differing, at([21, 21, 21]))).toMatchObject({ found: 'equal', place: 21 });
  expect(after(at([20, 20, 20]), at([31, 32, 33], { checkpoint: 30 }))).toMatchObject({ place: 30 });
});

it('discards the result when a voter has a new incarnation', () => {
  const earlier = at([20, 20, 20], { incarnation: 'earlier' });
  expect(after(earlier, apart)).toMatchObject({ place: 0 });
});
