import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { findTerms } from './find-terms.ts';
import { en, type Glossary } from './glossary.en.ts';
import { zh } from './glossary.zh.ts';

const english: Glossary = en;
const wordsIn = (text: string, glossary: Glossary) =>
  findTerms(text, glossary).map(({ from, to }) => text.slice(from, to));

it('is the glossary of the manual', async () => {
  const rows = Object.entries(english)
    .sort(([, a], [, b]) => a.name.localeCompare(b.name, 'en'))
    .map(([key, { name, page, meaning }]) => {
      const chinese = zh[key as keyof Glossary].name;
      return `| ${page === undefined ? name : `[${name}](${page})`} | ${chinese} | ${meaning} |`;
    });
  const page = [
    '# Glossary',
    '',
    '<!-- Generated from renderer/i18n/glossary by `npx vitest run glossary -u`. -->',
    '',
    'The console shows these meanings when you point at a term or give it the focus, and lists them under **Help**. [Architecture](../internals/architecture.md#terms-of-the-source) has the terms that only the source uses.',
    '',
    '| Term | 中文 | Meaning |',
    '|---|---|---|',
    ...rows,
    '',
  ];
  await expect(page.join('\n')).toMatchFileSnapshot('../../../docs/reference/glossary.md');
});

it('shares no term with the terms of the source', () => {
  const page = readFileSync(new URL('../../../docs/internals/architecture.md', import.meta.url), 'utf8');
  const others = page.split('## Terms of the source')[1]?.match(/(?<=^\| )[^|]+(?= \|)/gm) ?? [];
  expect(others).toContain('Boot count');
  // The first cell is the heading of the column.
  expect(Object.values(english).filter(({ name }) => others.slice(1).includes(name))).toEqual([]);
});

it.each([
  ['English', english],
  ['Chinese', zh],
])('recognizes the same terms by their own names in %s', (_language, glossary) => {
  const recognized = Object.entries(glossary).filter(
    ([, entry]) => findTerms(entry.name, glossary)[0]?.entry === entry,
  );
  expect(recognized.map(([key]) => key)).toEqual(
    Object.entries(english).flatMap(([key, { words }]) => (words === undefined ? [] : key)),
  );
});

it('finds the first use of each term, and no part of a longer word or term', () => {
  expect(wordsIn('Members determine an ephemeral znode; a member unlocks znodes.', english)).toEqual([
    'Members',
    'ephemeral znode',
    'znodes',
  ]);
  expect(wordsIn('2 个投票成员和 1 个成员', zh)).toEqual(['投票成员', '成员']);
});
