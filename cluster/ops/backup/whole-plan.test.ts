import { expect, it } from 'vitest';
import { confirmsWhole, wholePlanId } from './whole-plan.ts';

it.each([
  ['what was seen', 'a', 100, true],
  ['a little more, as clients write on', 'a', 180, true],
  ['less', 'a', 3, true],
  ['far more than was seen', 'a', 201, false],
  ['another source', 'b', 100, false],
])('an id confirms %s: %s, %i: %s', (_, source, harmed, confirms) => {
  expect(confirmsWhole(wholePlanId('a', 100), wholePlanId(source, harmed))).toBe(confirms);
});

it.each(['', 'a', 'a-', 'a-x'])('%j confirms nothing that would harm', (seen) => {
  expect(confirmsWhole(seen, wholePlanId('a', 1))).toBe(false);
});
