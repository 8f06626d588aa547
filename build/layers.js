// The layer table: which folder may import which, on which runtime. Kept here and nowhere else;
// the import check, Biome's overrides and the TypeScript projects are derived from it or compared with it.

/**
 * What a folder's code may count on. `pure`: ECMAScript only. `renderer`: the browser. `node` and `electron`: Node.
 * @typedef {'pure' | 'node' | 'renderer' | 'electron' | 'tools'} Runtime
 */

/**
 * @typedef {object} Layer
 * @property {string} folder every file below it, unless a longer folder of the table claims it
 * @property {true} [filesOnly] only the files directly in the folder
 * @property {Runtime} runtime
 * @property {readonly string[]} may folders or single files outside its own that it may import
 * @property {readonly string[]} packages npm packages it may import; '*' for any
 */

const zkVocabulary = ['errors', 'records', 'requests'].map((name) => `zk/${name}.ts`);
const consoleTypes = ['cluster/api', 'cluster/base'];

const engine = ['ports', 'raft', 'zk', 'wal', 'replica', 'fault', 'node', 'member/protocol'];
const services = ['fault', 'client', 'member/protocol', 'supervisor', 'server', ...zkVocabulary];
const workers = ['backup', 'faults', 'jobs', 'recovery', 'workload', 'znodes'].map(
  (name) => `ops/${name}/worker`,
);

/**
 * A folder of `cluster/` that runs on Node and may import `base` and `api`. Paths are relative to `cluster/`.
 * @param {string} folder @param {readonly string[]} may @param {readonly string[]} packages @returns {Layer}
 */
function nodeLayer(folder, may, packages = []) {
  const paths = ['base', 'api', ...may].map((path) => `cluster/${path}`);
  return { folder: `cluster/${folder}`, runtime: 'node', may: paths, packages };
}

/** @param {string} part */
const codeMirror = (part) => `@codemirror/${part}`;

/** @type {readonly Layer[]} */
export const layers = [
  { folder: 'cluster/base', runtime: 'pure', may: [], packages: [] },
  { folder: 'cluster/api', runtime: 'pure', may: ['cluster/base'], packages: ['zod'] },
  { folder: 'cluster/ports', runtime: 'pure', may: ['cluster/base', 'cluster/api'], packages: [] },
  { folder: 'cluster/raft', runtime: 'pure', may: ['cluster/base'], packages: [] },
  { folder: 'cluster/zk', runtime: 'pure', may: ['cluster/base'], packages: [] },
  { folder: 'cluster/wal', runtime: 'pure', may: ['cluster/base', 'cluster/ports'], packages: [] },
  {
    folder: 'cluster/replica',
    runtime: 'pure',
    may: ['cluster/base', 'cluster/api', 'cluster/ports', 'cluster/raft', 'cluster/zk', 'cluster/wal'],
    packages: [],
  },
  {
    folder: 'cluster/fault',
    runtime: 'pure',
    // What a member writes and applies is told apart only to break the right thing.
    may: [
      'cluster/base',
      'cluster/api',
      'cluster/ports',
      'cluster/wal/segment.ts',
      'cluster/wal/snapshot-files.ts',
      'cluster/zk/command-codec.ts',
      'cluster/zk/requests.ts',
    ],
    packages: [],
  },
  { folder: 'cluster/check', runtime: 'pure', may: ['cluster/base', 'cluster/api'], packages: [] },
  {
    folder: 'cluster/sim',
    runtime: 'pure',
    may: [
      'cluster/base',
      'cluster/api',
      'cluster/ports',
      'cluster/raft',
      'cluster/zk',
      'cluster/wal',
      'cluster/replica',
      'cluster/fault',
      'cluster/check',
    ],
    packages: [],
  },
  {
    folder: 'cluster/drill',
    runtime: 'pure',
    may: ['cluster/base', 'cluster/api', 'cluster/ports', 'cluster/check', 'cluster/fault'],
    packages: ['yaml', 'zod'],
  },
  nodeLayer('client', ['ports', 'zk/wire', ...zkVocabulary]),
  nodeLayer('node', ['ports', 'fault', 'replica']),
  nodeLayer('member/protocol', ['ports', 'fault'], ['zod']),
  nodeLayer('supervisor', ['fault', 'member/protocol'], ['@peculiar/x509', 'reflect-metadata', 'zod']),
  nodeLayer('member', [...engine, 'supervisor']),
  nodeLayer('server', ['supervisor'], ['ws', 'zod']),
  nodeLayer('ops', services, ['zod']),
  // Workers run in processes of their own. They are the only part of a feature that may read storage internals.
  ...workers.map((folder) =>
    nodeLayer(folder, [...engine, ...workers, 'check', 'client', 'supervisor', 'ops'], ['snappyjs', 'zod']),
  ),
  nodeLayer('remote', [...services, 'ops'], ['zod']),
  nodeLayer('app', ['supervisor', 'server', 'ops']),
  // A drill starts a whole instance, so this feature is above `app`.
  nodeLayer('ops/drills', [...services, 'drill', 'node/text-file.ts', 'ops', 'app'], ['zod']),
  nodeLayer(
    'cli',
    [...engine, ...services, ...workers, 'check', 'drill', 'ops', 'ops/drills', 'remote', 'app'],
    ['commander', 'open', 'string-width', 'wrap-ansi', 'zod'],
  ),
  ...['tools', 'e2e', 'bin'].map((folder) => ({
    ...nodeLayer(folder, [], ['commander', 'ws', 'zod']),
    may: ['cluster'],
  })),
  {
    folder: 'electron/main',
    runtime: 'electron',
    may: [
      'cluster/base',
      'cluster/api',
      // The app takes the options of `muster up` and provides the `muster` command.
      'cluster/cli',
      'cluster/app',
      'cluster/server',
      'cluster/supervisor',
      'electron/preload/contract.ts',
    ],
    packages: ['commander', 'electron', 'zod'],
  },
  { folder: 'electron/preload', runtime: 'electron', may: ['cluster/base'], packages: ['electron'] },
  // Tests of the whole shell.
  { folder: 'electron/testing', runtime: 'electron', may: [], packages: [] },
  { folder: 'electron', filesOnly: true, runtime: 'electron', may: [], packages: [] },
  { folder: 'renderer/theme', runtime: 'renderer', may: [], packages: ['react'] },
  { folder: 'renderer/i18n', runtime: 'renderer', may: consoleTypes, packages: ['react'] },
  {
    folder: 'renderer/format',
    runtime: 'renderer',
    may: [...consoleTypes, 'renderer/i18n'],
    packages: ['diff', 'fuzzysort', 'jsonc-parser', 'marked', 'node-diff3', 'yaml'],
  },
  {
    folder: 'renderer/ui',
    runtime: 'renderer',
    may: ['cluster/base', 'renderer/theme', 'renderer/i18n', 'renderer/format'],
    packages: [
      'react',
      'radix-ui',
      'lucide-react',
      '@tanstack/react-virtual',
      'uplot',
      '@lezer/highlight',
      ...['commands', 'lang-json', 'lang-xml', 'lang-yaml', 'language'].map(codeMirror),
      ...['merge', 'search', 'state', 'view'].map(codeMirror),
    ],
  },
  {
    folder: 'renderer/store',
    runtime: 'renderer',
    may: [...consoleTypes, 'renderer/format', 'renderer/i18n'],
    packages: ['react'],
  },
  {
    folder: 'renderer/bridge',
    runtime: 'renderer',
    may: [
      ...consoleTypes,
      'renderer/format',
      'renderer/i18n',
      'renderer/store',
      'electron/preload/contract.ts',
    ],
    packages: [],
  },
  {
    folder: 'renderer/views',
    runtime: 'renderer',
    may: [
      ...consoleTypes,
      'cluster/fault/catalogue.ts',
      'renderer/theme',
      'renderer/i18n',
      'renderer/format',
      'renderer/ui',
      'renderer/store',
      'renderer/bridge',
    ],
    packages: ['react', 'radix-ui', 'lucide-react', '@tanstack/react-virtual'],
  },
  {
    folder: 'renderer/testing',
    runtime: 'renderer',
    may: ['renderer', 'cluster', 'build/make.js'],
    packages: [],
  },
  { folder: 'renderer/e2e', runtime: 'renderer', may: [], packages: [] },
  {
    folder: 'renderer/gallery',
    runtime: 'renderer',
    may: ['renderer/theme', 'renderer/ui'],
    packages: ['react', 'react-dom', 'lucide-react'],
  },
  {
    folder: 'renderer',
    filesOnly: true,
    runtime: 'renderer',
    may: [...consoleTypes, 'renderer'],
    packages: ['react', 'react-dom', 'zod'],
  },
  {
    folder: 'build',
    runtime: 'tools',
    may: ['cluster/api', 'cluster/base', 'renderer/i18n'],
    packages: ['*'],
  },
  {
    folder: '.',
    filesOnly: true,
    runtime: 'tools',
    may: ['build/electron-binary.js'],
    packages: ['*'],
  },
];

/**
 * A test may import whatever its own folder may, and beyond that these folders, Node and the test libraries:
 * it builds its subject from real parts. No test imports `cluster/bin`: programs are started, not imported.
 */
export const testsMay = {
  cluster: ['cluster', 'build/make.js'],
  electron: [
    'electron',
    'cluster',
    'build/make.js',
    'build/electron-binary.js',
    'build/electron-builder.config.js',
  ],
  renderer: ['renderer', 'cluster', 'build/make.js'],
  build: ['build'],
};
export const testPackages = [
  'vitest',
  'fast-check',
  '@testing-library/react',
  'node-zookeeper-client',
  '@testing-library/dom',
  'axe-core',
  'playwright-core',
  'electron',
  'electron-builder',
  '@electron/fuses',
  'vite',
  'ws',
  'zod',
];

/** Composition roots: any file directly in it is a program, and nobody else imports it. */
export const composition = 'cluster/bin';

/** Which files are source at all, and which of them are tests. */
export const sourceFile = /\.(ts|tsx|js)$/;
export const testFile = /\.test\.tsx?$/;
/** Parts that only tests and benchmarks use; they may import what tests may, and nothing else may import them. */
export const testPart = /(^|\/)testing\/|^cluster\/(bin|tools)\/bench([-/]|\.ts$)/;

/** @param {string} file @param {string} folder */
export const isBelow = (file, folder) => file === folder || file.startsWith(`${folder}/`);

/** @param {string} file */
const folderOf = (file) => file.slice(0, Math.max(0, file.lastIndexOf('/'))) || '.';

/** The layer a file belongs to: the longest folder that holds it. @param {string} file @returns {Layer | null} */
export function layerOf(file) {
  const holding = layers.filter((layer) =>
    layer.filesOnly ? folderOf(file) === layer.folder : isBelow(file, layer.folder),
  );
  return holding.sort((a, b) => b.folder.length - a.folder.length)[0] ?? null;
}
