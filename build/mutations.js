// `npm run mutations -- [GROUP]...`: Stryker changes the code that guards production, and reports each change
// that the quick tests accept. It is installed in `.cache` on first use, because it would add over 100 packages.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { repositoryRoot } from './make.js';

/** The last major version that runs on Node 20. */
const version = '9.5.1';
const folder = join(repositoryRoot, '.cache/stryker');
const packages = join(folder, 'node_modules/@stryker-mutator');
const outage = 'cluster/features/outage';

/** Each group loads only its own tests, which keeps a run short. @type {Record<string, { mutate: string[], tests: string[] }>} */
const groups = {
  consent: {
    mutate: ['cluster/cli/recovery/terminal-operator.ts', `${outage}/incident/worker/console-operator.ts`],
    tests: ['cluster/**/{terminal,console}-operator.test.ts'],
  },
  protection: {
    mutate: ['cluster/cli/recovery/select-target.ts', `${outage}/incident/admit-hosts.ts`],
    tests: ['cluster/**/{select-target,admit-hosts}.test.ts'],
  },
  steps: {
    mutate: [
      `${outage}/runner/{run-phases,step-runner,server-probe,start-watch,problem,member-client}.ts`,
      `${outage}/repair-plan/checks.ts`,
    ],
    tests: [`${outage}/*/{run-phases,server-probe,member-client,checks}.test.ts`],
  },
  verification: {
    mutate: [`${outage}/incident/recovery-run.ts`, `${outage}/repair-plan/verification.ts`],
    tests: [`${outage}/*/{recovery-run,verification}.test.ts`],
  },
  restart: {
    mutate: [`${outage}/incident/restart/rolling-restart.ts`],
    tests: [`${outage}/incident/restart/rolling-restart.test.ts`],
  },
  backups: {
    mutate: [
      `${outage}/incident/offer-backup.ts`,
      'cluster/features/remote-backups/{backup-folders,worker/read-server}.ts',
    ],
    tests: ['cluster/features/**/{offer-backup,take-backup,read-server}.test.ts'],
  },
};

/** @param {readonly string[]} args @param {NodeJS.ProcessEnv} [env] */
function run(args, env) {
  const { status } = spawnSync(process.execPath, args, {
    cwd: repositoryRoot,
    stdio: 'inherit',
    env: { ...process.env, ...env },
  });
  if (status !== 0) process.exit(1);
}

/** @param {string} name @param {{ mutate: string[], tests: string[] }} group */
function runGroup(name, { mutate, tests }) {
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
    ignorePatterns: ['/*', '!/build', '!/cluster', '!/package.json', '!/vitest.config.ts'],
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
const [names, options] = [args.filter((it) => !it.startsWith('-')), args.filter((it) => it.startsWith('-'))];
const npm = process.env['npm_execpath'];
if (npm === undefined || names.some((name) => !(name in groups))) {
  console.error(
    `Usage: npm run mutations -- [${Object.keys(groups).join(' | ')}]... [--STRYKER_OPTION=VALUE]...`,
  );
  process.exit(2);
}
const manifest = join(packages, 'core/package.json');
if (!existsSync(manifest) || JSON.parse(readFileSync(manifest, 'utf8')).version !== version) {
  const wanted = ['core', 'vitest-runner'].map((name) => `@stryker-mutator/${name}@${version}`);
  // Without its peer dependencies, it uses the project's Vitest.
  run([npm, 'install', '--prefix', folder, '--no-save', '--ignore-scripts', '--legacy-peer-deps', ...wanted]);
}
for (const [name, group] of Object.entries(groups))
  if (names.length === 0 || names.includes(name)) runGroup(name, group);
