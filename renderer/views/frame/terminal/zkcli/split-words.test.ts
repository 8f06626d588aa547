import { expect, it } from 'vitest';
import { splitWords } from './split-words.ts';

it.each(['{"port":8080}', 'C:\\dir\\x', 'a\\nb', "it's"])('preserves %s verbatim', (value) => {
  expect(splitWords(`create /a ${value}`)).toEqual({ ok: true, value: ['create', '/a', value] });
});

it('strips enclosing quotes and rejects an unclosed quote', () => {
  expect(splitWords(` "a b" '{"c": 1}' "" "d\\"`)).toEqual({
    ok: true,
    value: ['a b', '{"c": 1}', '', 'd\\'],
  });
  expect(splitWords('set /a "b c')).toEqual({ ok: false, error: 'openQuote' });
});
