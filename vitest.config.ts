// One Vitest project per kind of test, selected by file suffix (CONTRIBUTING.md). Groups run sequentially so
// that tests with real processes do not compete with the others for CPU.
import { join, posix } from 'node:path';
import { defineConfig, type Plugin } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { findElectron, hostContext } from './build/electron-binary.js';
import { cacheKeys } from './build/module-cache.ts';
import { mutationPool } from './build/mutation-pool.ts';
import { type Edit, mutationPlugin } from './build/seeded-bugs/mutation.js';
import { omittedFiles, partFilter, smokeFiles } from './build/test-selection.js';

// Tests expect messages as a global installation prints them.
process.env['MUSTER_COMMAND'] = 'muster';

// `npm test` must not fail by chance. The longer runs look for new failures.
const isSearching = ['test:all', 'fuzz'].includes(process.env['npm_lifecycle_event'] ?? '');
/** Tests pass seeds to command-line options, which accept at most nine digits. */
const firstSeedMax = 900_000_000;
process.env['TEST_SEED'] ??= String(isSearching ? Math.floor(Math.random() * firstSeedMax) : 1);

/** `npm run seeded-bugs` sets this variable. */
const seededEdits: readonly Edit[] = JSON.parse(process.env['SEEDED_EDITS'] ?? '[]');
/** `build/test.js` sets this variable. */
const part = process.env['TEST_PART'] ?? 'all';
/** Relative imports include their file extension, so they can skip Vite's slower resolvers. */
const exactImports: Plugin = {
  name: 'exact-imports',
  enforce: 'pre',
  resolveId: (source, importer) =>
    importer !== undefined && /^\.\.?\/.*\.tsx?$/.test(source) ? posix.join(importer, '..', source) : null,
};
const plugins = [
  ...(seededEdits.length === 0 ? [] : [mutationPlugin(seededEdits)]),
  cacheKeys(seededEdits.map(({ file }) => file)),
  exactImports,
];
const dividedPlugins = [...plugins, partFilter(part)];

/** The measurement comes first, so that it includes the other hooks. */
const setup = ['build/measure-file.ts', 'build/seed-tests.ts'];
const globalSetup = ['build/build-once.ts'];
// .cache contains source copies for the seeded bugs, including their tests.
const ignored = ['**/node_modules/**', 'build/canary/**', '**/.cache/**', '.stryker-tmp/**'];
/** build/test.js reports when the Electron tests are excluded. */
const excludedElectronTests =
  findElectron(hostContext(import.meta.dirname)).kind === 'found' ? [] : ['electron/*.browser.test.ts'];
/** Long enough for a busy machine. */
const expectOptions = { poll: { timeout: 30_000 } };
const nonUnitTests = ['**/*.{process,interop,browser,bench,deployment}.test.ts', 'renderer/**/*.test.tsx'];

const omitted = omittedFiles(part);
const tags = [
  { name: 'slow', description: '`npm test` leaves it to the slow run.' },
  { name: 'slow-file', description: '`npm test` leaves the whole file to the slow run.' },
  { name: 'sampled', description: '`npm test` takes a sample of its seeds, and the slow run takes all.' },
  { name: 'alone', description: 'Needs the whole machine. It runs last, with no other file beside it.' },
  {
    name: 'exhaustive',
    description: 'Further cases of a tested behaviour. Only `npm run test:all` runs them.',
  },
  {
    name: 'posix',
    description: 'Needs a POSIX shell, signals or file modes. `npm test` omits it on Windows.',
  },
  { name: 'linux', description: 'Needs Linux. `npm test` omits it on other systems.' },
];
/** The number of test files that each group runs at once. The slow unit tests often wait for a shell or a timer. */
const workers = { inProcess: ['slow', 'changes'].includes(part) ? '150%' : '100%', process: 3, browser: 2 };
/** Node reads these certificates at every start, which can triple its start time. Only npm needs them. */
const env = { NODE_EXTRA_CA_CERTS: '', REGISTRY_CA_CERTS: process.env['NODE_EXTRA_CA_CERTS'] ?? '' };
/** Tests are short, so V8 saves time by collecting garbage less often and, in Node 20, by optimizing later. */
const v8Options = [
  '--min-semi-space-size=32',
  '--max-semi-space-size=64',
  '--single-threaded-gc',
  ...(process.version.startsWith('v20.') ? ['--interrupt-budget=1000000'] : []),
];
/**
 * A worker loads each module once for all its files, which is several times faster than once per file. Tests must
 * therefore restore any global state that they change.
 */
const inProcess = {
  tags,
  expect: expectOptions,
  setupFiles: setup,
  env,
  execArgv: ['--expose-gc', ...v8Options],
  isolate: false,
  unstubEnvs: true,
  testTimeout: 60_000,
  hookTimeout: 60_000,
};
const withProcesses = {
  tags,
  expect: expectOptions,
  globalSetup,
  setupFiles: setup,
  env,
  // These timeouts detect hung tests. They leave a wide margin for slow machines.
  testTimeout: 240_000,
  hookTimeout: 120_000,
};
const preload = `--require ${JSON.stringify(join(import.meta.dirname, 'build/optimize-later.cjs'))}`;
/** The packaged app refuses NODE_OPTIONS, and the benchmarks must measure the programs as users run them. */
const shortProcesses =
  process.version.startsWith('v20.') && excludedElectronTests.length > 0 && process.platform === 'linux'
    ? { ...env, NODE_OPTIONS: `${process.env['NODE_OPTIONS'] ?? ''} ${preload}` }
    : env;
/** Loading the supervisor and the CLI costs a file seconds, so these workers also load each module once. */
const sharedWorkers = {
  ...withProcesses,
  isolate: false,
  setupFiles: [...setup, 'verify/e2e/testing/end-test-file.ts'],
};
const slow = { ...sharedWorkers, testTimeout: 360_000, hookTimeout: 240_000 };
/** React logs its warnings only in a development build, which is slower. These tests reach every screen with it. */
const warningTests = ['renderer/e2e/{random-walk,screens}.browser.test.ts'];
const inBrowser = {
  ...slow,
  setupFiles: [...slow.setupFiles, 'renderer/testing/browser-setup.ts'],
  // Electron windows share the display's keyboard focus.
  maxWorkers: excludedElectronTests.length > 0 ? workers.browser : 1,
  sequence: { groupOrder: 3 },
};
/** Only `npm run bench-console` sets this variable. */
const benchmarks = process.env['MUSTER_BENCH_MINUTES'] === undefined ? [] : ['**/*.bench.test.ts'];
/** These damage the servers of the target, so they run only if one is named. */
const deploymentTests = process.env['MUSTER_TEST_TARGET'] === undefined ? [] : ['**/*.deployment.test.ts'];
const otherPlatforms = process.env['MUSTER_TEST_TARGET']?.startsWith('k8s:') ? [] : ['**/*.k8s.*'];

/** Vitest starts the largest files first. These are small but long, and would leave a core idle at the end of their group. */
const longFiles = new RegExp(
  [
    '/(?:seeded-bugs|regression-seeds|docs-tutorial|drills|next-step)\\.process',
    '/(?:repairs|effects|recover-sample|zookeeper-drills|drill-doctor|compatibility)\\.interop',
    '/(?:random-walk|incident|restart)\\.browser',
    'repair-plan/model\\.',
  ].join('|'),
);

class LongFilesFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    const rank = ({ project, moduleId }: TestSpecification) =>
      2 * sorted.findIndex((it) => it.project === project) + Number(!longFiles.test(moduleId));
    return sorted.toSorted((a, b) => rank(a) - rank(b));
  }
}

/** `npm run mutations` sets this variable. Stryker runs tests in threads, which take no options for V8. */
const mutationTests = process.env['MUTATION_TESTS']?.split(' ');
const forMutations = mutationTests && {
  plugins: [mutationPool],
  test: {
    ...inProcess,
    execArgv: [],
    setupFiles: [],
    include: mutationTests,
    tagsFilter: ['!slow && !exhaustive'],
  },
};

const configuration = defineConfig({
  test: {
    tags,
    experimental: {
      fsModuleCache: true,
      fsModuleCachePath: join(import.meta.dirname, '.cache/vitest', process.env['TEST_CACHE'] ?? 'main'),
    },
    maxWorkers: workers.inProcess,
    sequence: { sequencer: LongFilesFirst },
    coverage: {
      include: ['{cluster,electron,renderer}/**/*.{ts,tsx}'],
      exclude: [...ignored, '**/*.{d,test}.{ts,tsx}', '**/testing/**', 'renderer/gallery/**'],
      reporter: ['text-summary', 'html', 'json'],
      reportOnFailure: true,
    },
    projects: [
      {
        plugins: dividedPlugins,
        test: {
          ...inProcess,
          name: 'unit',
          include: ['{cluster,build,electron,renderer,verify}/**/*.test.ts'],
          exclude: [...ignored, ...nonUnitTests, ...omitted],
        },
      },
      {
        plugins: dividedPlugins,
        test: {
          ...inProcess,
          name: 'dom',
          // Each worker loads the whole console, which costs more than the few DOM files of `npm test`.
          ...(process.env['TEST_SAMPLE'] === 'true' && { maxWorkers: 1, sequence: { groupOrder: 1 } }),
          environment: 'happy-dom',
          setupFiles: [...setup, 'renderer/views/testing/dom-setup.ts'],
          include: ['renderer/**/*.test.tsx'],
          exclude: [...ignored, ...omitted],
        },
      },
      {
        plugins: dividedPlugins,
        test: {
          ...withProcesses,
          name: 'smoke',
          maxWorkers: workers.process,
          include: smokeFiles,
          exclude: omitted,
          sequence: { groupOrder: 2 },
        },
      },
      {
        plugins,
        test: {
          ...sharedWorkers,
          name: 'process',
          env: shortProcesses,
          maxWorkers: workers.process,
          include: ['**/*.process.test.ts'],
          exclude: [...ignored, ...smokeFiles],
          sequence: { groupOrder: 2 },
        },
      },
      {
        plugins,
        test: {
          ...slow,
          name: 'interop',
          env: shortProcesses,
          maxWorkers: workers.process,
          include: ['**/*.interop.test.ts'],
          exclude: ignored,
          sequence: { groupOrder: 2 },
        },
      },
      {
        plugins,
        test: {
          ...slow,
          name: 'paxos',
          env: { ...shortProcesses, TEST_ENGINE: 'paxos' },
          maxWorkers: workers.process,
          include: ['verify/e2e/interop/{java-client,zkcli,kazoo}.interop.test.ts'],
          sequence: { groupOrder: 2 },
        },
      },
      {
        plugins,
        test: {
          ...inBrowser,
          name: 'warnings',
          env: { ...shortProcesses, TEST_BUILD: 'development' },
          include: warningTests,
        },
      },
      {
        plugins,
        test: {
          ...inBrowser,
          name: 'browser',
          env: { ...shortProcesses, TEST_BUILD: process.env['TEST_BUILD'] ?? 'production' },
          include: ['**/*.browser.test.ts'],
          exclude: [...ignored, ...excludedElectronTests, ...warningTests],
        },
      },
      {
        plugins,
        test: {
          ...slow,
          name: 'bench',
          isolate: true,
          maxWorkers: 1,
          include: benchmarks,
          exclude: ignored,
          sequence: { groupOrder: 4 },
        },
      },
      {
        plugins,
        test: {
          ...slow,
          name: 'deployment',
          testTimeout: 3_600_000,
          hookTimeout: 1_200_000,
          maxWorkers: 1,
          include: deploymentTests,
          exclude: [...ignored, ...otherPlatforms],
          sequence: { groupOrder: 4 },
        },
      },
    ],
  },
});

export default forMutations ?? configuration;
