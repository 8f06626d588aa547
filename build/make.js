// Bundles the console, the Node programs and the Electron shell, skipping those whose inputs are unchanged.
import './check-node.js';
import { createHash } from 'node:crypto';
import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, extname, join, relative } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { programFolders } from './layers.js';
import { writeLicenses } from './licenses.js';

/** @typedef {'renderer' | 'node' | 'electron'} Target */
/** @typedef {'production' | 'development'} Mode */
/** @typedef {{ readonly name: Target, readonly ms: number }} BuildResult */

export const repositoryRoot = dirname(dirname(fileURLToPath(import.meta.url)));
/** A development build has source maps and React's warnings, and is not minified. */
export const buildFolders = {
  production: join(repositoryRoot, 'dist'),
  development: join(repositoryRoot, '.cache/development'),
};

/** @type {readonly Target[]} */
export const targets = ['renderer', 'node', 'electron'];

const clusterInPage = [
  'i18n',
  'base',
  'migrations',
  'api',
  'engine',
  'drills/course',
  'features/practice/lab',
  'features/production/outage/diagnosis/report',
];
/** Source folders per target. Test files are ignored because they are never bundled. */
const targetInputs = {
  renderer: ['renderer', ...clusterInPage.map((name) => `cluster/${name}`), 'electron/preload'],
  node: ['cluster', 'verify'],
  electron: ['electron', 'cluster'],
};
const sharedInputs = ['build/make.js', 'build/licenses.js', 'package.json', 'package-lock.json'];
/**
 * The bundle of each program; all others belong to `tools`. The programs that a supervisor starts are separate
 * from the CLI, which is split into many chunks. The member is a single file, because V8 does not inline
 * constants that are imported from another chunk.
 * @type {Readonly<Record<string, string>>}
 */
const bundles = {
  muster: 'cli',
  member: 'member',
  'file-checks': 'file-checks',
  offline: 'child',
  proxies: 'child',
  workload: 'child',
};
const licenseFolder = '.vite/licenses';
const licenseList = (/** @type {string} */ bundle) => ({ fileName: `${licenseFolder}/${bundle}.json` });
const testFile = /\.(test|[a-z]+\.test)\.tsx?$/;

/** @param {string} path @returns {string[]} every file below `path`, as paths from the repository root */
function listFiles(path) {
  const absolute = join(repositoryRoot, path);
  if (!existsSync(absolute)) return [];
  if (statSync(absolute).isFile()) return [path];
  return readdirSync(absolute, { withFileTypes: true })
    .flatMap((entry) => (entry.isDirectory() ? listFiles(join(path, entry.name)) : [join(path, entry.name)]))
    .filter((file) => !testFile.test(file));
}

/**
 * Hashes the names, sizes and modification times of the inputs.
 * @param {Target} target
 */
function fingerprint(target) {
  const hash = createHash('sha1');
  for (const file of [...targetInputs[target], ...sharedInputs]
    .flatMap(listFiles)
    .map((path) => path.replaceAll('\\', '/'))
    .sort()) {
    const { mtimeMs, size } = statSync(join(repositoryRoot, file));
    hash.update(`${file} ${Math.floor(mtimeMs)} ${size}\n`);
  }
  return hash.digest('hex');
}

/** Hashes the source of the API's schemas. */
function apiRevision() {
  const hash = createHash('sha1');
  for (const file of listFiles('cluster/api').sort()) hash.update(readFileSync(join(repositoryRoot, file)));
  return hash.digest('hex');
}

/**
 * Maps `cluster/bin/x.ts` or `verify/bin/x.ts` to the bundle `dist/node/x.js`.
 * @returns {Record<string, string>}
 */
function programs() {
  const files = programFolders.flatMap(listFiles).filter((file) => file.endsWith('.ts'));
  return Object.fromEntries(files.map((file) => [basename(file, '.ts'), join(repositoryRoot, file)]));
}

/**
 * Returns the absolute path, or null if the file does not exist.
 * @param {string} path
 */
const resolveIfExists = (path) =>
  existsSync(join(repositoryRoot, path)) ? join(repositoryRoot, path) : null;

/**
 * Vite configuration for Node and Electron's main process. The output is flat so that `new URL('./member.js',
 * import.meta.url)` resolves from both entries and shared chunks.
 * @param {{ input: Record<string, string>, outDir: string, format: 'es' | 'cjs', bundle: string,
 *   codeSplitting?: import('vite').Rolldown.OutputOptions['codeSplitting'] }} options
 * `bundle` is the prefix of the chunks. Packages omit those of `tools`.
 * @returns {import('vite').InlineConfig}
 */
export function serverConfig({ input, outDir, format, bundle, codeSplitting = true }) {
  const extension = format === 'es' ? 'js' : 'cjs';
  return {
    root: repositoryRoot,
    publicDir: false,
    define: { MUSTER_API_REVISION: JSON.stringify(apiRevision()), MUSTER_IS_DEVELOPMENT: 'false' },
    ssr: { noExternal: true, target: 'node' },
    build: {
      ssr: true,
      target: 'node20',
      minify: false,
      outDir,
      emptyOutDir: false,
      license: format === 'es' && bundle !== 'tools' && licenseList(bundle),
      rolldownOptions: {
        input,
        // `bufferutil` and `utf-8-validate` are optional native addons of ws.
        external: ['electron', 'bufferutil', 'utf-8-validate'],
        // A module that the CLI loads on demand is a static import in some of the other bundles.
        checks: { ineffectiveDynamicImport: false },
        output: {
          format,
          entryFileNames: `[name].${extension}`,
          chunkFileNames: `${bundle}-[name]-[hash].${extension}`,
          codeSplitting,
          // By default, Vite turns `const` into `var`, whose value V8 must load and check at every use.
          topLevelVar: false,
          // npm installs this file as an executable.
          banner: ({ name }) => (name === 'muster' ? '#!/usr/bin/env node' : ''),
        },
      },
    },
  };
}

/** @typedef {{ getModuleInfo(id: string): { readonly importedIds: readonly string[] } | null }} ModuleGraph */

/** These files import every icon or control, including those that only lazily loaded screens use. */
const libraryIndex = /node_modules.(?:radix-ui.dist.index|lucide-react.dist.esm.lucide-react)\.m?js$/;

/**
 * Groups each file and its static imports into one chunk, which loads several times faster than a hundred
 * small ones. A shared module goes into the first chunk that imports it.
 * @param {readonly string[]} files
 */
function chunksOf(files) {
  /** @type {Map<string, string>} */
  const names = new Map();
  /** @param {string} id @param {ModuleGraph} graph */
  const name = (id, graph) => {
    for (const file of names.size === 0 ? files : []) {
      const pending = [join(repositoryRoot, file).replaceAll('\\', '/')];
      for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
        if (names.has(next)) continue;
        names.set(next, basename(file, extname(file)));
        if (!libraryIndex.test(next)) pending.push(...(graph.getModuleInfo(next)?.importedIds ?? []));
      }
    }
    return names.get(id) ?? null;
  };
  return { groups: [{ name, debugName: 'initial' }] };
}

/** @param {string} outDir @returns {Promise<import('vite').InlineConfig>} */
export async function rendererConfig(outDir) {
  const [{ default: react }, { default: tailwind }] = await Promise.all([
    import('@vitejs/plugin-react'),
    import('@tailwindcss/vite'),
  ]);
  const codeSplitting = chunksOf(['renderer/main.tsx']);
  return {
    root: join(repositoryRoot, 'renderer'),
    base: './',
    plugins: [react(), tailwind()],
    build: {
      outDir,
      emptyOutDir: true,
      target: 'es2023',
      chunkSizeWarningLimit: 1500,
      license: licenseList('renderer'),
      rolldownOptions: { output: { codeSplitting } },
    },
  };
}

/**
 * Returns no configurations if the entry file is missing.
 * @param {Target} target @param {string} outDir
 */
async function viteConfigs(target, outDir) {
  switch (target) {
    case 'renderer':
      return resolveIfExists('renderer/index.html') ? [await rendererConfig(outDir)] : [];
    case 'node': {
      const entries = Object.entries(programs());
      const bundleOf = (/** @type {string} */ name) => bundles[name] ?? 'tools';
      return [...new Set(Object.values(bundles)), 'tools'].map((bundle) =>
        serverConfig({
          input: Object.fromEntries(entries.filter(([name]) => bundleOf(name) === bundle)),
          outDir,
          format: 'es',
          bundle,
          codeSplitting:
            bundle !== 'cli' || chunksOf(['cluster/cli/run-cli.ts', 'cluster/cli/ensemble/status.ts']),
        }),
      );
    }
    case 'electron': {
      const main = resolveIfExists('electron/main/main.ts');
      const preload = resolveIfExists('electron/preload/preload.ts');
      return [
        ...(main
          ? [serverConfig({ input: { main }, outDir, format: 'es', bundle: 'main', codeSplitting: false })]
          : []),
        ...(preload
          ? [
              serverConfig({
                input: { preload },
                outDir: join(outDir, 'preload'),
                format: 'cjs',
                bundle: 'preload',
              }),
            ]
          : []),
      ];
    }
  }
}

/** @param {string} folder @returns {string[]} files below `folder`, relative to it */
function builtFiles(folder) {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(folder, join(entry.parentPath, entry.name)));
}

/**
 * Moves a build into place: chunks first, then entries, then deletes obsolete files. A program that starts
 * meanwhile loads a consistent old or new build.
 * @param {string} from @param {string} to
 */
function publish(from, to) {
  const isEntry = (/** @type {string} */ file) => !/-[\w-]{8}\.\w+$/.test(file);
  const files = builtFiles(from).sort((a, b) => Number(isEntry(a)) - Number(isEntry(b)));
  for (const file of files) {
    const destination = join(to, file);
    mkdirSync(dirname(destination), { recursive: true });
    renameSync(join(from, file), destination);
  }
  const current = new Set(files);
  for (const file of builtFiles(to)) if (!current.has(file)) rmSync(join(to, file), { force: true });
}

/**
 * Copies the drills, and adds each one as JSON. Parsing all the YAML would delay every list of drills by a second.
 * @param {string} folder
 */
async function copyCatalogue(folder) {
  const { parse } = await import('yaml');
  cpSync(join(repositoryRoot, 'cluster/drills/catalogue'), folder, { recursive: true });
  for (const name of readdirSync(folder).filter((it) => it.endsWith('.yaml'))) {
    const file = join(folder, name);
    writeFileSync(`${file}.json`, JSON.stringify(parse(readFileSync(file, 'utf8'))));
  }
}

/** @type {import('vite').InlineConfig} */
const developmentConfig = {
  // React's profiling data and its stack trace for every element slow the browser tests down, and it has no option
  // to turn them off. `npm run dev` keeps both, because it does not use the bundled console.
  define: {
    MUSTER_IS_DEVELOPMENT: 'true',
    'console.createTask': 'undefined',
    'console.timeStamp': 'undefined',
  },
  plugins: [
    {
      name: 'omit-owner-stacks',
      transform: {
        filter: { id: /react.*\.development\.js$/ },
        handler: (code) => ({
          code: code.replaceAll('1e4 > ReactSharedInternals.recently', '0.0 > ReactSharedInternals.recently'),
          map: null,
        }),
      },
    },
  ],
  build: { sourcemap: true, minify: false, license: false, chunkSizeWarningLimit: Number.POSITIVE_INFINITY },
};

/** @param {Target} target @param {Mode} mode @returns {Promise<BuildResult | null>} null if nothing was built */
async function buildTarget(target, mode) {
  const folder = buildFolders[mode];
  const stampFile = join(folder, '.stamps', target);
  const stamp = fingerprint(target);
  if (existsSync(stampFile) && readFileSync(stampFile, 'utf8') === stamp) return null;
  const started = performance.now();
  // This folder is as deep as the final one, so that the relative paths in source maps stay valid.
  const scratch = join(folder, `.scratch-${process.pid}-${target}`);
  const configs = await viteConfigs(target, scratch);
  if (configs.length === 0) return null;
  const { build, mergeConfig } = await import('vite');
  // NODE_ENV selects the build of React, and Vitest sets it to `test`.
  const environment = process.env['NODE_ENV'];
  process.env['NODE_ENV'] = mode;
  try {
    for (const config of configs)
      await build({
        configFile: false,
        logLevel: 'warn',
        ...mergeConfig(config, mode === 'development' ? developmentConfig : {}),
      });
    const preload = join(scratch, 'preload/preload.cjs');
    if (existsSync(preload)) renameSync(preload, join(scratch, 'preload.cjs'));
    if (target === 'node') {
      cpSync(join(repositoryRoot, 'cluster/features/shared/runbook'), join(scratch, 'runbook'), {
        recursive: true,
      });
      await copyCatalogue(join(scratch, 'catalogue'));
    }
    const command = join(scratch, 'muster.js');
    if (existsSync(command)) chmodSync(command, 0o755);
    publish(scratch, join(folder, target));
  } finally {
    if (environment === undefined) delete process.env['NODE_ENV'];
    else process.env['NODE_ENV'] = environment;
    rmSync(scratch, { recursive: true, force: true });
  }
  mkdirSync(dirname(stampFile), { recursive: true });
  writeFileSync(stampFile, stamp);
  return { name: target, ms: performance.now() - started };
}

/**
 * @param {{ only?: readonly Target[], mode?: Mode }} [options]
 * @returns {Promise<BuildResult[]>} the targets that were stale and have been rebuilt
 */
export async function make({ only = targets, mode = 'production' } = {}) {
  /** @type {BuildResult[]} */
  const built = [];
  for (const target of only) {
    const result = await buildTarget(target, mode);
    if (result !== null) built.push(result);
  }
  if (built.length > 0 && mode === 'production')
    writeLicenses(
      repositoryRoot,
      targets
        .map((target) => join(buildFolders.production, target, licenseFolder))
        .filter(existsSync)
        .flatMap((folder) => builtFiles(folder).map((file) => join(folder, file))),
    );
  return built;
}

/** @param {string | undefined} name @returns {readonly Target[]} */
function parseTarget(name) {
  const chosen = targets.filter((target) => target === name);
  if (chosen.length === 0)
    throw new Error(`--only takes one of ${targets.join(', ')}, not ${name ?? 'nothing'}`);
  return chosen;
}

async function main() {
  const index = process.argv.indexOf('--only');
  const built = await make(index === -1 ? {} : { only: parseTarget(process.argv[index + 1]) });
  for (const { name, ms } of built) console.log(`built dist/${name} in ${Math.round(ms)} ms`);
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) await main();
