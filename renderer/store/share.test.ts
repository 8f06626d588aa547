// @module-tag sampled
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { share } from './share.ts';

it('reuses references to unchanged parts', () => {
  const before = { health: { level: 'healthy', reasons: [] }, members: [{ id: 1, applied: 4 }, { id: 2 }] };
  const after = { health: { level: 'healthy', reasons: [] }, members: [{ id: 1, applied: 5 }, { id: 2 }] };
  const shared = share(before, after);
  expect(shared).toEqual(after);
  expect(shared.health).toBe(before.health);
  expect(shared.members[1]).toBe(before.members[1]);
  expect(shared.members[0]).not.toBe(before.members[0]);
  expect(share(before, structuredClone(before))).toBe(before);
});

it('always equals the new value', () => {
  fc.assert(
    fc.property(fc.jsonValue(), fc.jsonValue(), (before, after) => {
      expect(share(before, after)).toEqual(after);
    }),
  );
});
