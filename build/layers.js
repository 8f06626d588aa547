// The layer table: each folder's runtime and allowed imports. The import check, Biome's overrides and the
// TypeScript projects are derived from it or tested against it.

/**
 * The available APIs. `pure`: ECMAScript only. `renderer`: browser. Others: Node.
 * @typedef {'pure' | 'node' | 'renderer' | 'electron' | 'tools'} Runtime
 */

/**
 * @typedef {object} Layer
 * @property {string} folder includes subfolders, except those with their own layer
 * @property {true} [filesOnly] only the files directly in the folder
 * @property {Runtime} runtime
 * @property {readonly string[]} imports other folders or files that it may import
 * @property {readonly string[]} packages npm packages it may import; '*' for any
 */

const zkTypes = ['errors', 'records', 'requests'].map((name) => `zk/${name}.ts`);
const driverHelpers = [...zkTypes, 'zk/acl.ts', 'node/clock.ts', 'node/random.ts'];
const consoleTypes = ['cluster/api', 'cluster/base'];

const algorithms = ['consensus', 'raft', 'paxos'];
const engine = ['ports', ...algorithms, 'zk', 'wal', 'replica', 'fault', 'node', 'member/protocol'];
/** The storage internals of both engines. */
const storage = [...engine, 'drivers/zookeeper-files'];
const services = ['fault', 'client', 'member/protocol', 'supervisor', 'server', ...zkTypes];
const workers = ['backup', 'faults', 'jobs', 'recovery', 'workload', 'znodes'].map(
  (name) => `ops/${name}/worker`,
);

/**
 * A folder of `cluster/` without Node APIs. Paths are relative to `cluster/`.
 * @param {string} folder @param {readonly string[]} imports @param {readonly string[]} packages @returns {Layer}
 */
function pureLayer(folder, imports, packages = []) {
  const paths = imports.map((path) => `cluster/${path}`);
  return { folder: `cluster/${folder}`, runtime: 'pure', imports: paths, packages };
}

/** A folder of `cluster/` that runs on Node and may also import `base` and `api`. @type {typeof pureLayer} */
const nodeLayer = (folder, imports, packages) => ({
  ...pureLayer(folder, ['base', 'api', ...imports], packages),
  runtime: 'node',
});

/** @param {string} part */
const codeMirror = (part) => `@codemirror/${part}`;

/** @type {readonly Layer[]} */
export const layers = [
  pureLayer('base', []),
  pureLayer('api', ['base'], ['zod']),
  pureLayer('ports', ['base', 'api']),
  pureLayer('consensus', ['base', 'ports/consensus.ts']),
  pureLayer('raft', ['base', 'ports/consensus.ts', 'consensus']),
  pureLayer('paxos', ['base', 'ports/consensus.ts', 'consensus']),
  pureLayer('lab', ['base', ...algorithms]),
  pureLayer('zk', ['base']),
  pureLayer('wal', ['base', 'ports']),
  pureLayer('replica', ['base', 'api', 'ports', ...algorithms, 'zk', 'wal']),
  // Fault injection decodes files and commands only to select what to corrupt.
  pureLayer('fault', [
    ...['base', 'api', 'ports'],
    ...['wal/segment.ts', 'wal/snapshot-files.ts', 'zk/command-codec.ts', 'zk/requests.ts'],
  ]),
  pureLayer('check', ['base', 'api']),
  pureLayer('sim', ['base', 'api', 'ports', ...algorithms, 'zk', 'wal', 'replica', 'fault', 'check']),
  pureLayer('drill', ['base', 'api', 'ports', 'check', 'fault'], ['yaml', 'zod']),
  nodeLayer('client', ['ports', 'zk/wire', ...zkTypes]),
  nodeLayer('node', ['ports', 'fault', 'replica']),
  nodeLayer('member/protocol', ['ports', 'fault'], ['zod']),
  nodeLayer('supervisor', ['fault', 'member/protocol'], ['@peculiar/x509', 'reflect-metadata', 'zod']),
  nodeLayer('drivers', [...driverHelpers, 'client', 'fault', 'member/protocol', 'supervisor'], ['zod']),
  nodeLayer('drivers/zookeeper-files', ['drivers', 'node/text-file.ts', 'zk']),
  nodeLayer('member', [...engine, 'supervisor']),
  nodeLayer('server', ['supervisor'], ['ws', 'zod']),
  nodeLayer('ops', [...services, 'drivers', 'drivers/zookeeper-files'], ['zod']),
  // Workers run in separate processes. They are the only part of a feature that may read storage internals.
  ...workers.map((folder) =>
    nodeLayer(folder, [...storage, ...workers, 'check', 'client', 'supervisor', 'ops'], ['zod']),
  ),
  // Remote clusters reuse the ZooKeeper driver's parsers, and the workers' export format and merge planner.
  nodeLayer(
    'remote',
    [
      ...[...services, 'zk', 'ops', 'ops/backup/worker', 'ops/znodes/worker'],
      ...['drivers/zookeeper/queries', 'drivers/zookeeper/server-report.ts'],
    ],
    ['zod'],
  ),
  nodeLayer('app', ['supervisor', 'server', 'drivers', 'ops']),
  // A drill starts a whole instance, so this feature is above `app`.
  nodeLayer(
    'ops/drills',
    [...services, 'drill', 'node/text-file.ts', 'drivers/zookeeper/server-directory.ts', 'ops', 'app'],
    ['zod'],
  ),
  nodeLayer(
    'cli',
    [...storage, ...services, ...workers, 'check', 'drill', 'ops', 'ops/drills', 'remote', 'app'],
    ['commander', 'open', 'string-width', 'wrap-ansi', 'zod'],
  ),
  ...['tools', 'e2e', 'bin'].map((folder) => ({
    ...nodeLayer(folder, [], ['commander', 'ws', 'zod']),
    imports: ['cluster'],
  })),
  {
    folder: 'electron/main',
    runtime: 'electron',
    imports: [
      'cluster/base',
      'cluster/api',
      // The app takes the options of `muster up` and provides the `muster` command.
      'cluster/cli',
      'cluster/app',
      'cluster/server',
      'cluster/supervisor',
      'cluster/drivers/zookeeper/installation.ts',
      'electron/preload/contract.ts',
    ],
    packages: ['commander', 'electron', 'zod'],
  },
  { folder: 'electron/preload', runtime: 'electron', imports: consoleTypes, packages: ['electron'] },
  // End-to-end tests of the desktop app.
  { folder: 'electron/testing', runtime: 'electron', imports: [], packages: [] },
  { folder: 'electron', filesOnly: true, runtime: 'electron', imports: [], packages: [] },
  { folder: 'renderer/theme', runtime: 'renderer', imports: [], packages: ['react'] },
  { folder: 'renderer/i18n', runtime: 'renderer', imports: consoleTypes, packages: ['react'] },
  {
    folder: 'renderer/format',
    runtime: 'renderer',
    imports: [...consoleTypes, 'renderer/i18n'],
    packages: ['diff', 'jsonc-parser', 'marked', 'yaml'],
  },
  {
    folder: 'renderer/ui',
    runtime: 'renderer',
    imports: ['cluster/base', 'renderer/theme', 'renderer/i18n', 'renderer/format'],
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
    imports: [...consoleTypes, 'renderer/format', 'renderer/i18n'],
    packages: ['react'],
  },
  {
    folder: 'renderer/bridge',
    runtime: 'renderer',
    imports: [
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
    imports: [
      ...consoleTypes,
      'cluster/fault/catalogue.ts',
      'cluster/lab',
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
    imports: ['renderer', 'cluster', 'build/make.js'],
    packages: [],
  },
  { folder: 'renderer/e2e', runtime: 'renderer', imports: [], packages: [] },
  {
    folder: 'renderer/gallery',
    runtime: 'renderer',
    imports: ['renderer/theme', 'renderer/ui'],
    packages: ['react', 'react-dom', 'lucide-react'],
  },
  {
    folder: 'renderer',
    filesOnly: true,
    runtime: 'renderer',
    imports: [...consoleTypes, 'renderer'],
    packages: ['react', 'react-dom', 'zod'],
  },
  {
    folder: 'build',
    runtime: 'tools',
    imports: ['cluster/api', 'cluster/base', 'renderer/i18n'],
    packages: ['*'],
  },
  {
    folder: '.',
    filesOnly: true,
    runtime: 'tools',
    imports: ['build/electron-binary.js'],
    packages: ['*'],
  },
];

/**
 * Additional imports allowed in tests, which use real components instead of mocks. `cluster/bin` is never
 * allowed: tests start those programs as processes.
 */
export const testImports = {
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

/** Each file directly in this folder is a program and must not be imported. */
export const programsFolder = 'cluster/bin';

export const sourceFile = /\.(ts|tsx|js)$/;
export const testFile = /\.test\.tsx?$/;
/** Test and benchmark support code. It follows the import rules for tests, and product code may not import it. */
export const testSupportFile = /(^|\/)testing\/|^cluster\/(bin|tools)\/bench([-/]|\.ts$)/;

/** @param {string} file @param {string} folder */
export const isBelow = (file, folder) => file === folder || file.startsWith(`${folder}/`);

/** @param {string} file */
const folderOf = (file) => file.slice(0, Math.max(0, file.lastIndexOf('/'))) || '.';

/**
 * Returns the layer with the longest matching folder.
 * @param {string} file @returns {Layer | null}
 */
export function layerOf(file) {
  const matching = layers.filter((layer) =>
    layer.filesOnly ? folderOf(file) === layer.folder : isBelow(file, layer.folder),
  );
  return matching.sort((a, b) => b.folder.length - a.folder.length)[0] ?? null;
}
