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

/** @param {string} group @param {readonly string[]} names */
const inGroup = (group, names) => names.map((name) => `${group}/${name}`);

const storeTypes = inGroup('engine/store', ['errors.ts', 'records.ts', 'requests.ts']);
const consoleTypes = ['cluster/api', 'cluster/base', 'cluster/i18n'];

const algorithms = inGroup('engine', ['consensus', 'raft', 'paxos']);
const consensusPort = 'engine/ports/consensus.ts';
const observation = 'engine/observation';
const durableFile = 'engine/runtime/durable-file.ts';
const faultInjection = 'engine/fault-injection';
const memberProtocol = 'engine/member/protocol';
const replica = [...algorithms, ...inGroup('engine', ['ports', 'store', 'wal', 'replica'])];
const engine = [...replica, faultInjection, 'engine/runtime', memberProtocol];
const zookeeperFormat = 'zookeeper-files/format';
/** The storage internals of every engine. */
const storage = [...engine, 'zookeeper-files', zookeeperFormat];
const control = inGroup('control', ['supervisor', 'console-server', 'jobs']);
const services = [faultInjection, memberProtocol, ...storeTypes, 'client', ...control];
const connections = 'features/production/connections';
const subtree = 'features/shared/znodes/subtree';
const undo = 'features/shared/znodes/undo';
const undoFiles = `${undo}/files`;
const workers = [
  'shared/tree-files',
  'shared/tree-history',
  'practice/tree-history',
  'shared/server-scan',
  'practice/backups',
  'production/outage/backups',
  'practice/faults',
  'practice/recovery',
  'practice/tree',
  'shared/znodes',
  'shared/workload',
  'production/outage/diagnosis',
  'production/outage/file-browser',
  'production/outage/incident',
]
  .map((name) => `features/${name}/worker`)
  .concat('features/shared/copies');

/**
 * A folder of `cluster/` without Node APIs. It may always import `i18n` and `base`. Paths are relative to `cluster/`.
 * @param {string} folder @param {readonly string[]} imports @param {readonly string[]} packages @returns {Layer}
 */
function pureLayer(folder, imports, packages = []) {
  const paths = inGroup('cluster', ['i18n', 'base', ...imports]);
  return { folder: `cluster/${folder}`, runtime: 'pure', imports: paths, packages };
}

/** A folder of `cluster/` that runs on Node and may also import `api`, `migrations` and the durable file functions. @type {typeof pureLayer} */
const nodeLayer = (folder, imports, packages) => ({
  ...pureLayer(folder, ['api', 'migrations', durableFile, ...imports], packages),
  runtime: 'node',
});

/** From the lowest layer to the highest. @type {readonly Layer[]} */
export const layers = [
  { folder: 'cluster/i18n', runtime: 'pure', imports: [], packages: [] },
  pureLayer('base', [], ['@exodus/bytes', 'iconv-lite']),
  // Only this folder knows the names and shapes of earlier versions.
  pureLayer('migrations', []),
  pureLayer('api', [], ['zod']),

  // The replicated server.
  pureLayer('engine/ports', ['api']),
  pureLayer('engine/consensus', [consensusPort]),
  pureLayer('engine/raft', [consensusPort, 'engine/consensus']),
  pureLayer('engine/paxos', [consensusPort, 'engine/consensus']),
  pureLayer('engine/store', [], ['@noble/hashes']),
  pureLayer(observation, [consensusPort, ...algorithms, 'engine/store']),
  pureLayer('engine/wal', ['engine/ports']),
  pureLayer('engine/replica', ['api', ...replica]),
  // Fault injection decodes files and commands only to select what to corrupt.
  pureLayer(faultInjection, [
    'api',
    'engine/ports',
    ...inGroup('engine/wal', ['segment.ts', 'snapshot-files.ts']),
    ...inGroup('engine/store', ['command-codec.ts', 'requests.ts']),
  ]),
  nodeLayer('engine/runtime', ['engine/ports', faultInjection, 'engine/replica']),
  nodeLayer(memberProtocol, ['engine/ports', faultInjection, observation], ['zod']),
  nodeLayer('engine/member', [...engine, observation]),

  nodeLayer('client', ['engine/ports', 'engine/store/wire', ...storeTypes]),

  // The control plane.
  nodeLayer(
    'control/supervisor',
    [faultInjection, memberProtocol, observation],
    ['@peculiar/x509', 'reflect-metadata', 'zod'],
  ),
  nodeLayer('control/console-server', ['control/supervisor'], ['ws', 'zod']),
  nodeLayer('control/jobs', ['control/supervisor'], ['zod']),
  nodeLayer(
    'control/drivers',
    [
      ...storeTypes,
      'engine/store/acl.ts',
      ...inGroup('engine/runtime', ['clock.ts', 'random.ts']),
      faultInjection,
      memberProtocol,
      observation,
      'client',
      'control/supervisor',
    ],
    ['cross-spawn', 'zod'],
  ),

  // The reader of Apache ZooKeeper's data files.
  pureLayer(zookeeperFormat, ['engine/store']),
  nodeLayer(
    'zookeeper-files',
    [zookeeperFormat, ...control, 'control/drivers', 'engine/runtime/text-file.ts', 'engine/store'],
    ['yauzl'],
  ),

  // The features.
  pureLayer('features/shared/checkers', ['api']),
  pureLayer('features/practice/lab', ['api', ...algorithms, observation]),
  pureLayer('features/production/outage/diagnosis/report', ['api']),
  nodeLayer(
    'features',
    [
      ...services,
      'control/drivers',
      ...inGroup('zookeeper-files', ['input', 'log']),
      // The account of a failure narrates the members' recorded steps as the Lab does.
      'features/practice/lab',
      observation,
      // A repair logs in with the credentials of a saved connection.
      ...inGroup(connections, ['connection-store.ts', 'connection-target.ts']),
      // These files of the comparison of copies use no storage internals.
      ...inGroup('features/shared/copies', ['doubt.ts', 'recovered-files.ts', 'restriction.ts']),
    ],
    ['cross-spawn', 'unbash', 'yaml', 'zod'],
  ),
  // Workers run in separate processes. They are the only part of a feature that may read storage internals.
  ...workers.map((folder) =>
    nodeLayer(
      folder,
      [
        ...storage,
        ...services,
        ...workers,
        'features/shared/checkers',
        'features',
        ...(folder.endsWith('/worker') ? [subtree] : []),
        ...inGroup('control/drivers/zookeeper', ['configuration.ts', 'properties.ts']),
      ],
      ['zod'],
    ),
  ),
  // Undo files use the encodings of an export.
  nodeLayer(
    undoFiles,
    [...services, 'engine/store', 'engine/runtime/text-file.ts', 'features/shared/tree-files/worker'],
    ['zod'],
  ),
  // The subtree operations run in a worker for a local ensemble, and in the console's process for a remote one.
  nodeLayer(subtree, [
    ...services,
    'engine/store',
    zookeeperFormat,
    'features',
    undoFiles,
    'features/shared/tree-files/worker',
  ]),
  // An undo is planned and written by the subtree operations.
  nodeLayer(undo, [
    ...services,
    'engine/store',
    'features',
    'features/shared/tree-files/worker',
    subtree,
    undoFiles,
  ]),
  nodeLayer(connections, [...services, 'engine/runtime/text-file.ts', 'features'], ['zod']),
  // Remote clusters reuse the ZooKeeper driver's parsers, the workers' export format and the subtree operations.
  nodeLayer(
    'features/production/remote',
    [
      ...services,
      'engine/runtime/text-file.ts',
      'engine/store',
      ...inGroup('control/drivers/zookeeper', ['queries', 'server-report.ts']),
      'features',
      'features/shared/tree-files/worker',
      subtree,
      connections,
      undo,
      undoFiles,
    ],
    ['zod'],
  ),

  nodeLayer('app', [
    ...control,
    memberProtocol,
    'control/drivers',
    'features',
    'features/production/remote/tree/session-operations.ts',
  ]),
  nodeLayer('app/worker', ['control/jobs', 'features', ...workers]),

  // A drill starts a whole instance, so drills are above `app`.
  pureLayer(
    'drills',
    ['api', 'migrations', 'engine/ports', faultInjection, 'features/shared/checkers'],
    ['yaml', 'zod'],
  ),
  nodeLayer(
    'drills/service',
    [
      ...services,
      'engine/runtime/text-file.ts',
      'control/drivers/zookeeper/hosts-file.ts',
      'control/drivers/zookeeper/server-directory.ts',
      'features',
      'app',
      'drills',
    ],
    ['zod'],
  ),

  nodeLayer(
    'cli',
    [
      ...storage,
      ...services,
      ...workers,
      'features/shared/checkers',
      'features/production/outage/diagnosis/report',
      'features',
      connections,
      'features/production/remote',
      'app',
      'drills',
      'drills/service',
    ],
    ['commander', 'open', 'string-width', 'wrap-ansi', 'zod'],
  ),

  { folder: 'cluster/bin', runtime: 'node', imports: ['cluster'], packages: ['commander', 'ws', 'zod'] },

  // The verification tools are not shipped.
  {
    ...pureLayer('', ['api', ...replica, faultInjection, 'features/shared/checkers']),
    folder: 'verify/simulator',
  },
  { folder: 'verify', runtime: 'node', imports: ['cluster', 'verify'], packages: ['commander', 'ws', 'zod'] },

  {
    folder: 'electron/main',
    runtime: 'electron',
    imports: [
      ...consoleTypes,
      // The app takes the options of `muster up` and provides the `muster` command.
      'cluster/cli',
      'cluster/app',
      'cluster/migrations',
      'cluster/control/console-server',
      'cluster/control/supervisor',
      'cluster/control/drivers/zookeeper/installation.ts',
      'cluster/engine/member/protocol/parent.ts',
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
    imports: [
      'cluster/api/timeline',
      'cluster/base',
      'cluster/i18n',
      'renderer/theme',
      'renderer/i18n',
      'renderer/format',
    ],
    packages: [
      'react',
      'radix-ui',
      'lucide-react',
      '@tanstack/react-virtual',
      'uplot',
      '@xterm/xterm',
      '@xterm/addon-fit',
      '@lezer/highlight',
      ...inGroup('@codemirror', [
        'commands',
        'lang-json',
        'lang-xml',
        'lang-yaml',
        'language',
        'merge',
        'search',
        'state',
        'view',
      ]),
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
      'cluster/migrations/browser-storage.ts',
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
      'cluster/drills/answers',
      'cluster/drills/course',
      'cluster/drills/report/story-lanes.ts',
      'cluster/features/production/outage/diagnosis/report',
      'cluster/features/practice/lab',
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
    imports: ['renderer', 'cluster', 'verify', 'build/make.js'],
    packages: [],
  },
  { folder: 'renderer/e2e', runtime: 'renderer', imports: [], packages: [] },
  {
    folder: 'renderer/gallery',
    runtime: 'renderer',
    imports: ['cluster/api/timeline', 'renderer/theme', 'renderer/i18n', 'renderer/ui'],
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
    imports: [...consoleTypes, 'renderer/i18n'],
    packages: ['*'],
  },
  {
    folder: '.',
    filesOnly: true,
    runtime: 'tools',
    imports: [
      'build/electron-binary.js',
      'build/module-cache.ts',
      'build/mutation-pool.ts',
      'build/seeded-bugs/mutation.js',
      'build/test-selection.js',
    ],
    packages: ['*'],
  },
];

const practice = 'cluster/features/practice';
const production = 'cluster/features/production';
/**
 * The groups of features, and the folders that each may neither import nor load through other files. The faults and
 * the reset of a local ensemble are in `practice`.
 * @type {Readonly<Record<string, readonly string[]>>}
 */
export const featureGroups = {
  [practice]: [production],
  [production]: [practice, `cluster/${faultInjection}`],
  'cluster/features/shared': [practice, production, `cluster/${faultInjection}`],
};

const outage = `${production}/outage`;
/** The files with which a user's server can be changed, and the only product code that may import them. */
export const hostChanges = {
  files: inGroup(`${outage}/hosts`, [
    'control.ts',
    'run-sequence.ts',
    'machine.ts',
    'docker-container.ts',
    'pod.ts',
  ]),
  // The last one implements a host.
  importers: inGroup(outage, ['runner', 'hosts', 'incident/worker/member-host.ts']),
};

/**
 * Additional imports allowed in tests, which use real components instead of mocks. A `bin` folder is never
 * allowed: tests start those programs as processes.
 */
export const testImports = {
  cluster: ['cluster', 'verify', 'build/make.js', 'build/sample-size.ts'],
  verify: ['cluster', 'verify', 'build/make.js', 'build/sample-size.ts'],
  electron: [
    'electron',
    'cluster',
    'verify',
    'build/make.js',
    'renderer/testing/incident-steps.ts',
    'renderer/testing/page-errors.ts',
    'build/electron-binary.js',
    'build/electron-builder.config.js',
  ],
  renderer: ['renderer', 'cluster', 'verify', 'build/make.js', 'build/sample-size.ts'],
  build: ['build', 'verify/e2e/testing/terminal-client.ts'],
};
export const testPackages = [
  'vitest',
  'fast-check',
  '@testing-library/react',
  'node-zookeeper-client',
  '@testing-library/dom',
  'axe-core',
  'playwright-core',
  'puppeteer-core',
  'electron',
  'electron-builder',
  '@electron/fuses',
  'vite',
  'typescript',
  'unbash',
  'modern-tar',
  'string-width',
  'ws',
  'zod',
];

/** Each file directly in these folders is a program and must not be imported. */
export const programFolders = ['cluster/bin', 'verify/bin'];

export const sourceFile = /\.(ts|tsx|js)$/;
export const testFile = /\.test\.tsx?$/;
/** Test support, benchmarks and outage runs. This code follows the import rules for tests, and product code may not import it. */
export const testSupportFile = /(^|\/)testing\/|^verify\/(bin\/)?(bench|outages?)([-/]|\.ts$)/;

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
