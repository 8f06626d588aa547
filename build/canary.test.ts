// Runs the static checks on files that each break one rule, to detect a check that silently does nothing.
// @module-tag slow-file
import { execFile } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  folderCycles,
  forbiddenImports,
  groupViolations,
  importCycles,
  misspelledImports,
  unreachableFiles,
} from './layer-rules.js';
import { repositoryRoot } from './make.js';
import { readGraph } from './module-graph.js';

const tree = join(repositoryRoot, 'build/canary/tree');
/** Node runs these scripts, because the links in node_modules/.bin are batch files on Windows. */
const tools = { tsc: 'typescript/bin/tsc', biome: '@biomejs/biome/bin/biome' };

/** Returns the tool's stdout regardless of its exit code. */
async function runTool(
  name: keyof typeof tools,
  args: readonly string[],
  cwd = repositoryRoot,
): Promise<string> {
  const env = { ...process.env, NO_COLOR: '1' };
  try {
    const script = join(repositoryRoot, 'node_modules', tools[name]);
    return (await promisify(execFile)(process.execPath, [script, ...args], { cwd, env, timeout: 60_000 }))
      .stdout;
  } catch (error) {
    return String(Object(error).stdout);
  }
}

describe('type check', () => {
  it.each([
    ['pure', 'cluster/engine/raft/uses-timer.ts', "Cannot find name 'setTimeout'"],
    ['node', 'cluster/control/console-server/uses-document.ts', "Cannot find name 'document'"],
    ['renderer', 'renderer/ui/uses-buffer.ts', "Cannot find name 'Buffer'"],
  ])('%s project rejects %s', async (project, file, message) => {
    const stdout = await runTool('tsc', ['-p', `build/canary/tsconfig.${project}.json`]);
    expect(stdout).toContain(file);
    expect(stdout).toContain(message);
  });
});

describe('layer check', () => {
  const graph = readGraph(tree);

  it('reports exactly the forbidden imports', () => {
    expect(forbiddenImports(graph)).toEqual([
      'cluster/control/console-server/imports-bin.ts imports cluster/bin/program.ts, which is an entry point',
      'cluster/control/console-server/imports-missing.ts imports cluster/control/console-server/missing.ts, which does not exist',
      'cluster/engine/raft/imports-node.ts imports node:fs, but cluster/engine/raft may not use Node APIs',
      'cluster/engine/raft/imports-package.ts imports the package zod, but cluster/engine/raft may not',
      'cluster/engine/raft/imports-testing.ts imports cluster/engine/raft/testing/fake.ts, which is for tests only',
      'cluster/engine/raft/imports-type.ts imports cluster/engine/wal/segment.ts, but cluster/engine/raft may not import cluster/engine/wal',
      'cluster/engine/raft/imports-wal.ts imports cluster/engine/wal/segment.ts, but cluster/engine/raft may not import cluster/engine/wal',
      'cluster/features/production/outage/incident/changes-host.ts imports cluster/features/production/outage/hosts/control.ts, but only the runner may change a host',
      'cluster/misc/homeless.ts belongs to no layer of build/layers.js',
      'renderer/ui/reads-store.ts imports renderer/store/store.ts, but renderer/ui may not import renderer/store',
    ]);
  });

  it('reports a relative import between layers, and a # import within one', () => {
    expect(misspelledImports(graph)).toEqual(
      expect.arrayContaining([
        'cluster/engine/raft/imports-wal.ts must import ../wal/segment.ts as #engine/wal/segment.ts',
        'cluster/engine/raft/names-own-layer.ts must import #engine/raft/logs.ts as ./logs.ts',
      ]),
    );
  });

  it('reports direct and indirect imports that a group of features may not have', () => {
    expect(groupViolations(graph).map((line) => line.replace(/cluster\/(features\/)?/g, ''))).toEqual([
      'ungrouped/limit.ts belongs to no group of features in build/layers.js',
      'practice may not import production: practice/health/imports-production.ts → production/status/limit.ts',
      'production may not import practice: production/status/imports-practice.ts → practice/recovery/limit.ts',
      'production may not import engine/fault-injection: production/status/loads-faults.ts → control/supervisor/faults.ts → engine/fault-injection/limit.ts',
      'shared may not import practice: shared/metrics/imports-practice.ts → practice/recovery/limit.ts',
      'shared may not import production: shared/metrics/imports-production.ts → production/status/limit.ts',
    ]);
  });

  it('reports import cycles', () => {
    expect(importCycles(graph)).toEqual([
      'import cycle: cluster/engine/store/cycle-a.ts → cluster/engine/store/cycle-b.ts → cluster/engine/store/cycle-a.ts',
    ]);
  });

  it('reports folders that import each other', () => {
    expect(folderCycles(graph)).toEqual([
      'folder cycle: cluster/features/practice/backups → cluster/features/practice/recovery → cluster/features/practice/backups',
      'folder cycle: cluster/features/production/status → cluster/features/production/outage → cluster/features/production/status',
    ]);
  });

  it('reports unreachable files other than entry points and tests', () => {
    const violations = unreachableFiles(graph);
    expect(violations).toContain('cluster/engine/raft/logs.ts is not reachable from any entry point or test');
    expect(violations.join()).not.toMatch(/program\.ts is|skipped\.test\.ts is/);
  });
});

describe('lint', () => {
  let folder: string;
  let violations: readonly string[];

  /** Biome's overrides match paths from the root, so the canaries are copied into a temporary project. */
  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'muster-canary-'));
    cpSync(tree, folder, { recursive: true });
    mkdirSync(join(folder, 'build'));
    for (const plugin of ['build/no-math-random.grit', 'build/effect-results.grit'])
      cpSync(join(repositoryRoot, plugin), join(folder, plugin));
    const config = JSON.parse(readFileSync(join(repositoryRoot, 'biome.json'), 'utf8'));
    writeFileSync(join(folder, 'biome.json'), JSON.stringify({ ...config, vcs: { enabled: false } }));
    const args = ['lint', '--reporter=json', '--max-diagnostics=none', '.'];
    const report: Report = JSON.parse(await runTool('biome', args, folder));
    violations = report.diagnostics
      .filter(({ severity }) => severity === 'error')
      .map(({ category, location }) => `${location.path.replaceAll('\\', '/')} ${category}`);
  });
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  it.each([
    ['a floating promise', 'cluster/control/console-server/floats.ts lint/nursery/noFloatingPromises'],
    ['any', 'cluster/control/console-server/uses-any.ts lint/suspicious/noExplicitAny'],
    ['export *', 'cluster/control/console-server/imports-missing.ts lint/performance/noReExportAll'],
    ['Node modules in a pure layer', 'cluster/engine/raft/imports-node.ts lint/correctness/noNodejsModules'],
    ['console.log in a pure layer', 'cluster/engine/raft/logs.ts lint/suspicious/noConsole'],
    ['Date in a pure layer', 'cluster/engine/raft/uses-clock.ts lint/style/noRestrictedGlobals'],
    ['Math.random in a pure layer', 'cluster/engine/raft/uses-chance.ts plugin'],
    ['Buffer in the renderer', 'renderer/ui/uses-buffer.ts lint/style/noRestrictedGlobals'],
    ['an effect with an expression body', 'renderer/ui/effect-expression.ts plugin'],
    ['an effect that is passed by name', 'renderer/ui/effect-reference.ts plugin'],
    ['an effect that returns the result of a call', 'renderer/ui/effect-return.ts plugin'],
    ['a skipped test', 'cluster/engine/raft/skipped.test.ts lint/suspicious/noSkippedTests'],
  ])('rejects %s', (_, violation) => {
    expect(violations).toContain(violation);
  });
});

interface Report {
  readonly diagnostics: readonly {
    readonly severity: string;
    readonly category: string;
    readonly location: { readonly path: string };
  }[];
}
