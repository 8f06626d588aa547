// Enforces the code conventions in CONTRIBUTING.md.
// @module-tag slow-file
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, it } from 'vitest';
import { testFile } from './layers.js';
import { repositoryRoot } from './make.js';
import { sourceFiles } from './module-graph.js';

const thisFile = 'build/tidy.test.ts';
const files = sourceFiles(repositoryRoot).map((path) => ({
  path,
  lines: readFileSync(join(repositoryRoot, path), 'utf8').trimEnd().split('\n'),
}));
const tests = files.filter(({ path }) => testFile.test(path));

/** `path:line` of every line that matches, outside this file. */
function findLines(pattern: RegExp, candidates = files): readonly string[] {
  return candidates
    .filter(({ path }) => path !== thisFile)
    .flatMap(({ path, lines }) =>
      lines.flatMap((line, index) => (pattern.test(line) ? [`${path}:${index + 1} ${line.trim()}`] : [])),
    );
}

it('starts each source file in cluster, electron, build and verify with a comment', () => {
  const uncommented = files.filter(
    ({ path, lines }) =>
      /^(cluster|electron|build|verify)\//.test(path) &&
      !testFile.test(path) &&
      !/^(\/\*\*|\/\/)/.test(lines[0] ?? ''),
  );
  expect(uncommented.map(({ path }) => path)).toEqual([]);
});

it('has no TODO markers', () => {
  expect(findLines(/\b(TODO|FIXME|XXX|HACK)\b/)).toEqual([]);
});

it('has no vague file names such as old, new or utils', () => {
  const name = /(^|[-.])(old|new|bak|utils?|helpers?|misc)[-.]|[-.]copy\.|[a-z]2\.|^index\.tsx?$/i;
  expect(files.filter(({ path }) => name.test(basename(path))).map(({ path }) => path)).toEqual([]);
});

it('has no two folders whose names differ only by a plural', () => {
  const names = new Set(files.flatMap(({ path }) => path.split('/').slice(0, -1)));
  expect([...names].filter((name) => names.has(`${name}s`) || names.has(`${name}es`))).toEqual([]);
});

it('spreads no object literal into another', () => {
  expect(findLines(/\.\.\.\{ /)).toEqual([]);
});

it('gives a reason for every suppression comment', () => {
  expect(findLines(/@ts-(ignore|nocheck)/)).toEqual([]);
  expect(findLines(/@ts-expect-error(?!:? \S+ \S+)/)).toEqual([]);
  expect(findLines(/biome-ignore(?!\S* [\w/]+: \S+ \S+)/)).toEqual([]);
});

it('has no focused or skipped tests', () => {
  expect(findLines(/\b(it|test|describe)(\.\w+)*\.(only|skip|todo|fails)\b/, tests)).toEqual([]);
});

it('allows conditional skips only in tests that need external programs', () => {
  const others = tests.filter(({ path }) => !/\.(interop|browser)\.test\.ts$/.test(path));
  expect(findLines(/\.(skipIf|runIf)\(|\b(ctx|context|task)\.skip\(/, others)).toEqual([]);
});

it('has no module mocks', () => {
  expect(findLines(/\bvi\.(mock|doMock|hoisted)\(/, tests)).toEqual([]);
});

it('keeps .ci/seeds.txt well-formed', () => {
  const lines = readFileSync(join(repositoryRoot, '.ci/seeds.txt'), 'utf8').trimEnd().split('\n');
  expect(lines.filter((line) => !/^(#.*|[0-9a-z-]+ +\S.*)$/i.test(line))).toEqual([]);
});

function messageKeys(path: string): readonly string[] {
  const text = readFileSync(path, 'utf8');
  return [...text.matchAll(/^ {2}(?:'([^']+)'|(\w+)):/gm)]
    .map(([, quoted, plain]) => quoted ?? plain ?? '')
    .sort();
}

it('has the same message keys in English and Chinese', () => {
  const folder = join(repositoryRoot, 'renderer/i18n');
  const english = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) =>
    /messages[\\/].*\ben\.ts$/.test(name),
  );
  expect(english).not.toEqual([]);
  for (const name of english) {
    const chinese = join(folder, name.replace(/\ben\.ts$/, 'zh.ts'));
    expect(existsSync(chinese), `${chinese} exists`).toBe(true);
    expect(messageKeys(chinese)).toEqual(messageKeys(join(folder, name)));
  }
});

it('has the distinctive names of earlier versions only in the migrations and in Upgrading', () => {
  const page = 'docs/reference/upgrading.md';
  const read = (path: string) => readFileSync(join(repositoryRoot, path), 'utf8');
  const rows = /## Renamed and removed.*?(?=\n## )/s.exec(read(page))?.[0].split('\n') ?? [];
  const column = (index: number) =>
    rows.flatMap((row) => row.split('|')[index]?.match(/(?<=`)[a-z]+(?:[A-Z]|\.[a-z])\w+(?=`)/g) ?? []);
  // `isOver` is also an ordinary name of a variable.
  const names = column(2).filter((name) => !column(3).includes(name) && name !== 'isOver');
  expect(names.length).toBeGreaterThan(50);
  const paths = ['.', `:!${page}`, ':!cluster/migrations', `:!${thisFile}`];
  const search = ['grep', '-nIwF', ...names.flatMap((name) => ['-e', name]), '--', ...paths];
  expect(spawnSync('git', search, { cwd: repositoryRoot, encoding: 'utf8' })).toMatchObject({
    status: 1,
    stdout: '',
  });
});
