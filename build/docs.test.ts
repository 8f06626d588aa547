import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { repositoryRoot } from './make.js';

const topics = readdirSync(join(repositoryRoot, 'docs')).map((name) => `docs/${name}`);
const guides = ['cluster/README.md', 'cluster/check/HISTORY.md', 'cluster/drill/README.md'];
const read = (page: string) => readFileSync(join(repositoryRoot, page), 'utf8');

function linksOf(page: string): readonly string[] {
  return read(page).match(/(?<=\]\()(?!https?:)[^)\s]+(?=\))/g) ?? [];
}

function resolves(page: string, link: string): boolean {
  const [path = '', anchor] = link.split('#');
  const target = path === '' ? page : join(dirname(page), path);
  if (!existsSync(join(repositoryRoot, target))) return false;
  if (anchor === undefined) return true;
  const headings: readonly string[] =
    read(target)
      .toLowerCase()
      .match(/(?<=^#+ ).*/gm) ?? [];
  return headings.some((heading) => heading.replace(/[^\w -]/g, '').replaceAll(' ', '-') === anchor);
}

it.each(['README.md', 'CONTRIBUTING.md', ...guides, ...topics])('has no broken link in %s', (page) => {
  expect(linksOf(page).filter((link) => !resolves(page, link))).toEqual([]);
});

it('links every page from the README', () => {
  expect(linksOf('README.md')).toEqual(expect.arrayContaining(topics));
});
