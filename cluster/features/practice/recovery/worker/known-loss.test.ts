import { expect, it } from 'vitest';
import { compareWithCommit } from './known-loss.ts';

// The committed log has the terms 1 1 1 3 3 3.
const reported = { commit: 6, applied: 6, zxid: String(3 * 2 ** 32 + 2) };

it.each([
  ['holds everything', [1, 1, 1, 3, 3, 3, 4], { committed: 6, lost: 0 }],
  ['lags within the term', [1, 1, 1, 3], { committed: 4, lost: 2 }],
  ['lags by a term', [1, 1], { committed: 0, lost: 4 }],
  ['has a longer, diverged tail', [1, 1, 1, 2, 2, 2, 2], { committed: 0, lost: 3 }],
  ['has a diverged tail of a higher term', [1, 1, 1, 3, 4, 4], { committed: 4, lost: 2 }],
])('bounds the loss for a survivor that %s', (_, terms, expected) => {
  const log = { base: 0, last: terms.length, termAt: (index: number) => terms[index - 1] ?? null };
  expect(compareWithCommit(log, reported)).toEqual(expected);
});
