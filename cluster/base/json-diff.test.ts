// @module-tag sampled
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { applyJsonDiff, diffJson, type JsonDiff } from './json-diff.ts';

const jsonRoundTrip = (difference: JsonDiff): JsonDiff => JSON.parse(JSON.stringify(difference));

it('includes only the changed fields', () => {
  const before = { term: 3, members: [{ id: 1, role: 'leader' }, { id: 2 }] };
  const after = { term: 3, members: [{ id: 1, role: 'follower' }, { id: 2 }] };
  expect(diffJson(before, after)).toEqual({ members: { 0: { role: ['follower'] } } });
  expect(diffJson(before, structuredClone(before))).toBeNull();
});

it('preserves the identity of unchanged objects', () => {
  const before = { leader: 1, settings: { timing: [1, 2] } };
  const after = applyJsonDiff(before, { leader: [null] });
  expect(after).toEqual({ leader: null, settings: { timing: [1, 2] } });
  expect((after as typeof before).settings).toBe(before.settings);
});

it('transforms any JSON value into any other', () => {
  fc.assert(
    fc.property(fc.jsonValue(), fc.jsonValue(), (left, right) => {
      // Normalize -0, which JSON.stringify does not preserve.
      const [before, after] = [left, right].map((value) => JSON.parse(JSON.stringify(value)));
      const difference = diffJson(before, after);
      expect(difference === null ? before : applyJsonDiff(before, jsonRoundTrip(difference))).toEqual(after);
    }),
  );
});
