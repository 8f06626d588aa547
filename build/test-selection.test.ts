import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { repositoryRoot } from './make.js';
import { isDivided, isInPart, omittedFiles } from './test-selection.js';
import { listTestFiles } from './test-stages.js';

const partsOf = (file: string, ...tags: string[]) =>
  ['quick', 'changes', 'slow'].filter((part) => isInPart(part, file, tags));

it('gives each unit test to the quick or the slow run, and a sampled one to both', () => {
  expect(partsOf('cluster/a.test.ts')).toEqual(['quick']);
  expect(partsOf('cluster/a.test.ts', 'slow')).toEqual(['changes', 'slow']);
  expect(partsOf('renderer/a.test.tsx', 'slow-file')).toEqual(['changes', 'slow']);
  expect(partsOf('cluster/a.test.ts', 'sampled')).toEqual(['quick', 'slow']);
  expect(partsOf('cluster/a.process.test.ts')).toContain('slow');
});

it('loads only the files that have tests of the part', () => {
  const files = ['build/tidy.test.ts', 'build/launcher.test.ts', 'verify/e2e/drill.process.test.ts'];
  const omittedOf = (part: string) => omittedFiles(part).filter((file) => files.includes(file));
  expect(['quick', 'slow', 'all'].map(omittedOf)).toEqual([[files[0]], [files[1]], []]);
});

it('finds a module tag in each file whose full sample the slow run needs', () => {
  const lacksTag = (source: string) =>
    /^import .*(?:sample-size\.ts|'fast-check)';$/m.test(source) &&
    !/^\/\/ @module-tag (?:sampled|slow-file)$/m.test(source);
  const files = listTestFiles().filter(isDivided);
  expect(
    files.filter((file) => lacksTag(readFileSync(join(repositoryRoot, file), 'utf8'))),
    'These files need the module tag `sampled`',
  ).toEqual([]);
});
