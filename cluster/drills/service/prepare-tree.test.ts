import { expect, it } from 'vitest';
import type { ApiError } from '#api/errors.ts';
import { fail, ok } from '#base/result.ts';
import { repeatAfterConnectionLoss } from './prepare-tree.ts';

it.each([
  [['outcomeUnknown', 'noQuorum'], 3, true],
  [['noAuth'], 1, false],
  [Array(9).fill('unreachable'), 4, false],
])('after the errors %j, tries an import %i times', async (codes, attempts, isDone) => {
  let [tried, waited] = [0, 0];
  const outcome = await repeatAfterConnectionLoss(
    async () => (tried++ < codes.length ? fail({ code: codes[tried - 1] } as ApiError) : ok(null)),
    async () => {
      waited += 1;
    },
  );
  expect([outcome.ok, tried, waited]).toEqual([isDone, attempts, attempts - 1]);
});
