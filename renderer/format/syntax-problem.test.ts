// @module-tag sampled
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { sampleSize } from '#build/sample-size.ts';
import { jsonProblem } from './json-problem.ts';
import { syntaxProblem } from './syntax-problem.ts';

it('accepts the same inputs as JSON.parse', () => {
  const isJson = (text: string) => {
    try {
      JSON.parse(text);
      return true;
    } catch {
      return false;
    }
  };
  const unit = fc.constantFrom(...'{}[]:,"\\ \n0-1.e+truefalsn', 'true', 'null', '"a"', '\u0001');
  fc.assert(
    fc.property(fc.string({ unit, maxLength: 12 }), (text) => {
      expect([text, jsonProblem(text) === null]).toEqual([text, isJson(text)]);
    }),
    { numRuns: sampleSize({ quick: 300, full: 3_000 }) },
  );
  fc.assert(
    fc.property(fc.json(), (text) => {
      expect(jsonProblem(text)).toBeNull();
    }),
  );
});

it.each([
  ['{\n  "a": 1,\n}', 'json', 3, 1],
  ['{"a": 1', 'json', 1, 8],
  ['[1 /* note */]', 'json', 1, 4],
  ['[1,]', 'json', 1, 4],
  ['a: 1\nb: [2\nc: 3\n', 'yaml', 3, 1],
] as const)('reports the error position in %j', (text, language, line, column) => {
  expect(syntaxProblem(text, language)).toMatchObject({ line, column });
});

it('reports no error for blank values or plain text', () => {
  expect(syntaxProblem(' \n', 'json')).toBeNull();
  expect(syntaxProblem('{', 'text')).toBeNull();
});

it('handles very deep JSON nesting', () => {
  const open = '['.repeat(50_000);
  expect(jsonProblem(open)).toEqual({ at: open.length, found: null });
  expect(jsonProblem(open + ']'.repeat(50_000))).toBeNull();
});
