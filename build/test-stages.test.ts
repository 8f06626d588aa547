import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { filesWithoutStage, listTestFiles, selectStage, stageNames, stageOf } from './test-stages.js';

it('has a stage for every test file, and a file for every stage', () => {
  const files = listTestFiles();
  expect(filesWithoutStage(files)).toEqual([]);
  expect(stageNames.filter((name) => !files.some((file) => stageOf(file) === name))).toEqual([]);
});

it('finds the test files that no project of Vitest would run', () => {
  const unassigned = [
    'cluster/a/b.proces.test.ts',
    'cluster/a/b.spec.ts',
    'cluster/a/b.test.js',
    'cluster/a/b.test.tsx',
    'docs/a.test.ts',
    'renderer/a.browser.test.tsx',
  ];
  const others = [
    'cluster/a/b.test.ts',
    'renderer/a.test.tsx',
    'a/b.bench.test.ts',
    'node_modules/a.spec.js',
  ];
  const root = mkdtempSync(join(tmpdir(), 'muster-stages-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const file of [...unassigned, ...others]) {
    mkdirSync(dirname(join(root, file)), { recursive: true });
    writeFileSync(join(root, file), '');
  }
  expect(filesWithoutStage(listTestFiles(root)).sort()).toEqual(unassigned);
});

it('selects each file in one stage only', () => {
  const selected = stageNames.flatMap((name) => selectStage(name)?.files ?? []);
  expect(selected).toContain('electron/shell.browser.test.ts');
  expect(new Set(selected).size).toBe(selected.length);
  expect(selectStage('unknown')).toBeNull();
});
