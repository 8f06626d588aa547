import fc from 'fast-check';
import { expect, it } from 'vitest';
import { prettyJson } from './json-text.ts';

it('formats like JSON.stringify', () => {
  fc.assert(
    fc.property(fc.oneof(fc.array(fc.jsonValue()), fc.dictionary(fc.string(), fc.jsonValue())), (value) => {
      expect(prettyJson(JSON.stringify(value))).toBe(JSON.stringify(value, null, 2));
    }),
  );
});

it('preserves large numbers and duplicate keys', () => {
  expect(prettyJson('{"id":12345678901234567890,"id":1.0}')).toBe(
    '{\n  "id": 12345678901234567890,\n  "id": 1.0\n}',
  );
});

it('returns null unless the text is a JSON object or array', () => {
  expect(prettyJson('42')).toBeNull();
  expect(prettyJson('{"a":}')).toBeNull();
});
