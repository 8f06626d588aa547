import { expect, it } from 'vitest';
import { codeLanguages, codeTokens } from './code-tokens.ts';

it('highlights comments, numbers and keywords', () => {
  const marked = codeTokens('const port = 2181; // "not a string"', 'javascript')
    .filter(({ kind }) => kind !== 'plain')
    .map(({ kind, text }) => `${kind} ${text}`);
  expect(marked).toEqual(['keyword const', 'number 2181', 'comment // "not a string"']);
});

it.each(codeLanguages)('preserves all input text in %s', (language) => {
  const text = 'a = "b // c" # d\n<e>1 2</e> import \'x\'\n';
  expect(
    codeTokens(text, language)
      .map((token) => token.text)
      .join(''),
  ).toBe(text);
});
