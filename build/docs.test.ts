import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join, posix, sep } from 'node:path';
import { expect, it } from 'vitest';
import { repositoryRoot } from './make.js';
import { sourceFiles } from './module-graph.js';

const read = (path: string) => readFileSync(join(repositoryRoot, path), 'utf8');
const stat = (path: string) => statSync(join(repositoryRoot, path), { throwIfNoEntry: false });
const findAll = (text: string, pattern: RegExp): readonly string[] => text.match(pattern) ?? [];

const files = readdirSync(join(repositoryRoot, 'docs'), { recursive: true, encoding: 'utf8' })
  .map((name) => `docs/${name.replaceAll(sep, '/')}`)
  .filter((path) => stat(path)?.isFile());
const topics = files.filter((path) => path.endsWith('.md'));
const images = files.filter((path) => path.startsWith('docs/images/'));
const pages = [
  'README.md',
  'README.zh.md',
  'CONTRIBUTING.md',
  'SECURITY.md',
  'cluster/engine/raft/README.md',
  ...topics,
];

const imageBytesMax = 128 * 1024;

/** Omits code blocks, in which a comment would look like a heading. */
const readProse = (page: string) => read(page).replace(/^ *```.*?^ *```/gms, '');

/** The targets of a page's links and images, relative to the repository and with their anchors. */
function readLinks(page: string): readonly string[] {
  return findAll(readProse(page), /(?<=\]\()(?!https?:)[^)\s]+(?=\))/g).map((link) =>
    link.startsWith('#') ? `${page}${link}` : posix.join(posix.dirname(page), link),
  );
}

function resolves(link: string): boolean {
  const [path = '', anchor] = link.split('#');
  if (stat(path) === undefined) return false;
  if (anchor === undefined) return true;
  const headings = findAll(readProse(path).toLowerCase(), /(?<=^#+ ).*/gm);
  return headings.some((heading) => heading.replace(/[^\w -]/g, '').replaceAll(' ', '-') === anchor);
}

it.each(pages)('has no broken link, anchor or image in %s', (page) => {
  expect(readLinks(page).filter((link) => !resolves(link))).toEqual([]);
});

it.each(pages)('mentions only existing source paths in %s', (page) => {
  const paths = findAll(read(page), /(?<=`)(build|cluster|docs|electron|renderer|verify)\/[\w./-]+(?=`)/g);
  expect(paths.filter((path) => stat(path) === undefined)).toEqual([]);
});

it('keeps every file in the guide, the reference, the internals or the images', () => {
  const location = /^docs\/(README\.md|(guide|reference|internals)\/[\w-]+\.md|images\/[\w-]+\.(png|svg))$/;
  expect(files.filter((path) => !location.test(path))).toEqual([]);
});

it('shows output or a picture before the first section of every guide', () => {
  const introduction = (page: string) => read(page).split('\n## ')[0] ?? '';
  expect(
    topics.filter((page) => page.startsWith('docs/guide/') && !/^(```console|!\[)/m.test(introduction(page))),
  ).toEqual([]);
});

it('links every page from the README or the index', () => {
  expect(['README.md', 'docs/README.md'].flatMap(readLinks)).toEqual(expect.arrayContaining(topics));
});

it('has no unused image', () => {
  const links = pages.flatMap(readLinks);
  expect(images.filter((image) => !links.includes(image))).toEqual([]);
});

it('has no large image', () => {
  expect(images.filter((image) => (stat(image)?.size ?? 0) > imageBytesMax)).toEqual([]);
});

it('describes every image', () => {
  expect(pages.filter((page) => readProse(page).includes('![]('))).toEqual([]);
});

it('refers only to existing pages in messages and comments', () => {
  const links = sourceFiles(repositoryRoot).flatMap((path) =>
    findAll(read(path), /\bdocs\/[\w/-]+\.md(#[\w-]+)?/g),
  );
  expect(links).not.toEqual([]);
  expect(links.filter((link) => !resolves(link))).toEqual([]);
});

it('gives benchmark ratios that equal the quotient of their columns', () => {
  const rows = findAll(
    read('docs/reference/benchmarks.md'),
    /(?<=Muster \| ZooKeeper \| Ratio .*\n.*\n)(\|.*\n)+/g,
  )
    .flatMap((table) => table.trim().split('\n'))
    .map((row) => row.replaceAll(',', '').split('|'));
  expect(rows).not.toEqual([]);
  for (const [, measure, muster = '', zookeeper = '', ratio = ''] of rows) {
    const decimals = ratio.trim().split('.')[1]?.length ?? 0;
    const quotient = Number.parseFloat(muster) / Number.parseFloat(zookeeper);
    expect(ratio.trim(), measure).toBe(quotient.toFixed(decimals));
  }
});
