// `npm run mutations -- [GROUP | PATH]...`: Stryker changes the code that guards production, and reports each
// change that the quick tests accept. `--since=COMMIT` limits it to the lines that have changed since then.
// Stryker is installed in `.cache` on first use, because it would add over 100 packages.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isBelow, testFile } from './layers.js';
import { repositoryRoot } from './make.js';
import { filesBelow, groups, testsOf } from './mutation-groups.js';

/** The last version that runs on Node 20. Earlier ones get no coverage from Vitest 4.1, and run every test for each change. */
const version = '9.6.1';
const folder = join(repositoryRoot, '.cache/stryker');
const packages = join(folder, 'node_modules/@stryker-mutator');

/** @param {readonly string[]} args @param {NodeJS.ProcessEnv} [env] */
function run(args, env) {
  const { status } = spawnSync(process.execPath, args, {
    cwd: repositoryRoot,
    stdio: 'inherit',
    env: { ...process.env, ...env },
  });
  if (status !== 0) process.exit(1);
}

/**
 * Lists the changed lines of each file in Stryker's form `FILE:FIRST-LAST`. Git recognizes a moved file only if the
 * difference includes its former path.
 * @param {string} commit
 */
function changedRanges(commit) {
  const diff = execFileSync(
    'git',
    ['diff', '--unified=0', '--find-renames', '-l0', commit, '--', 'cluster'],
    {
      cwd: repositoryRoot,
      encoding: 'utf8',
      maxBuffer: 2 ** 30,
    },
  );
  return new Map(
    diff.split(/^diff --git /m).map((part) => {
      const file = /^\+\+\+ b\/(.+)$/m.exec(part)?.[1];
      const ranges = [...part.matchAll(/^@@ \S+ \+(\d+)(?:,(\d+))? @@/gm)].flatMap(
        ([, first, count = '1']) =>
          count === '0' ? [] : `${file}:${first}-${Number(first) + Number(count) - 1}`,
      );
      return [file, ranges];
    }),
  );
}

/** @param {string} name @param {import('./mutation-groups.js').Group} group */
function runGroup(name, group) {
  const files = group.folders.flatMap(filesBelow);
  const isChosen = (/** @type {string} */ file) =>
    names.length === 0 || names.some((it) => it === name || isBelow(file, it));
  const chosen = files.filter((file) => !testFile.test(file) && isChosen(file));
  const mutate = changed === undefined ? chosen : chosen.flatMap((file) => changed.get(file) ?? []);
  if (mutate.length === 0) return;
  const tests = testsOf(group);
  const configuration = {
    mutate,
    testRunner: 'vitest',
    plugins: [
      join(packages, 'vitest-runner/dist/src/index.js'),
      join(repositoryRoot, 'build/mutation-filter.js'),
    ],
    ignorers: ['display'],
    // A timeout counts as detected, so a busy machine needs a higher `--timeoutMS`.
    timeoutMS: 10_000,
    vitest: { related: false },
    // A guard is a condition. The opposite of a comparison, or an empty block, adds little to making it true and false.
    mutator: {
      excludedMutations: [
        'StringLiteral',
        'ObjectLiteral',
        'ArrayDeclaration',
        'ArithmeticOperator',
        'OptionalChaining',
        'ArrowFunction',
        'Regex',
        'BlockStatement',
        'EqualityOperator',
      ],
    },
    ignoreStatic: true,
    // Each run leaves a listener in the worker thread.
    maxTestRunnerReuse: 200,
    ignorePatterns: ['/*', '!/build', '!/cluster', '!/package.json', '!/verify', '!/vitest.config.ts'],
    disableTypeChecks: false,
    tempDirName: '.stryker-tmp',
    cleanTempDir: 'always',
    reporters: ['clear-text', 'json', 'progress-append-only'],
    clearTextReporter: { logTests: false, reportTests: false },
    jsonReporter: { fileName: join(folder, `${name}-report.json`) },
  };
  const file = join(folder, `${name}.json`);
  writeFileSync(file, JSON.stringify(configuration));
  run([join(packages, 'core/bin/stryker.js'), 'run', file, ...options], {
    // The tests flush many small files, which is several times faster in memory.
    ...(existsSync('/dev/shm') && { TMPDIR: '/dev/shm' }),
    TEST_SAMPLE: 'true',
    MUTATION_TESTS: tests.join(' '),
  });
}

const args = process.argv.slice(2);
const names = args.filter((it) => !it.startsWith('-'));
const since = args.find((it) => it.startsWith('--since='))?.slice('--since='.length);
const changed = since === undefined ? undefined : changedRanges(since);
const options = args.filter((it) => it.startsWith('-') && !it.startsWith('--since='));
const npm = process.env['npm_execpath'];
const mutable = Object.values(groups).flatMap(({ folders }) => folders.flatMap(filesBelow));
const isKnown = (/** @type {string} */ name) => name in groups || mutable.some((file) => isBelow(file, name));
if (npm === undefined || !names.every(isKnown)) {
  console.error(
    `Usage: npm run mutations -- [${Object.keys(groups).join(' | ')} | PATH]... [--since=COMMIT] [--STRYKER_OPTION=VALUE]...`,
  );
  process.exit(2);
}
const manifest = join(packages, 'core/package.json');
if (!existsSync(manifest) || JSON.parse(readFileSync(manifest, 'utf8')).version !== version) {
  const wanted = ['core', 'vitest-runner'].map((name) => `@stryker-mutator/${name}@${version}`);
  // Without its peer dependencies, it uses the project's Vitest.
  run([npm, 'install', '--prefix', folder, '--no-save', '--ignore-scripts', '--legacy-peer-deps', ...wanted]);
}
for (const [name, group] of Object.entries(groups)) runGroup(name, group);
