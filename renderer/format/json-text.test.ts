// @module-tag sampled
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { minifyJson, prettyJson } from './json-text.ts';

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

it('normalizes whitespace outside strings only', () => {
  const text = '    {\r\n"a b" : "c \\" d"}\r\n';
  expect(minifyJson(text)).toBe('{"a b":"c \\" d"}');
  expect(prettyJson(text)).toBe('{\n  "a b": "c \\" d"\n}');
});

it('formats large and deeply nested values without changing them', { tags: ['slow'] }, () => {
  const large = Array.from({ length: 30_000 }, (_, id) => ({ id, tags: [1, 2] }));
  expect(prettyJson(JSON.stringify(large))).toBe(JSON.stringify(large, null, 2));
  const deep = `${'['.repeat(300)}1${']'.repeat(300)}`;
  expect(minifyJson(prettyJson(deep) ?? '')).toBe(deep);
});
