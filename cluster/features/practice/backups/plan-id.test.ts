import { expect, it } from 'vitest';
import { confirmsFullRestore, fullRestorePlanId } from './plan-id.ts';

it.each([
  ['the same impact', 'a', 100, true],
  ['a slightly larger impact', 'a', 180, true],
  ['less', 'a', 3, true],
  ['more than twice the impact', 'a', 201, false],
  ['another source', 'b', 100, false],
])('checks a plan ID against %s (source %s, %i znodes): %s', (_, source, affected, confirms) => {
  expect(confirmsFullRestore(fullRestorePlanId('a', 100), fullRestorePlanId(source, affected))).toBe(
    confirms,
  );
});

it.each(['', 'a', 'a-', 'a-x'])('rejects the malformed plan ID %j', (confirmedId) => {
  expect(confirmsFullRestore(confirmedId, fullRestorePlanId('a', 1))).toBe(false);
});
