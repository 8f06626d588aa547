// Compiles each source module once into `.cache/compiled`, from where Node loads it for the tests. Vite would
// transform every module in each run and send it to each worker. docs/internals/results.md#durations has the gain.
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { normalizePath, transformWithOxc } from 'vite';
import { importedPath, relativeName } from './import-names.js';
import { testFile } from './layers.js';
import { repositoryRoot } from './make.js';
import { sourceFiles } from './module-graph.js';

const compiledFolder = '.cache/compiled';
const rawImport = /from "(\.[^"]+)\?raw"/g;
const layerImport = /(?<=(?:from |import |import\(\s*)')#[^'?]+/g;
const styleImport = /^import "[^"]+\.css";$/gm;

/** @typedef {Readonly<Record<string, string>>} Entry the stamps of a module and of the files that it imports as text */

/** All projects of a run share one compilation. @type {Promise<void> | undefined} */
let compiling;

/** Both paths are relative to the repository. @param {string} file */
const compiledPath = (file) => `${compiledFolder}/${file.replace(/\.(?:tsx?|js)$/, '')}.js`;

/** Test files stay with Vite, which Vitest's snapshots and reports depend on. @param {string} file */
const isCompiled = (file) =>
  /^(?:build|cluster|electron|renderer|verify)\/.*\.(?:tsx?|js)$/.test(file) &&
  !testFile.test(file) &&
  !file.endsWith('.d.ts') &&
  !file.startsWith('build/canary/');

/** @param {string} root @param {string} file */
function stampOf(root, file) {
  const stats = statSync(join(root, file), { throwIfNoEntry: false });
  return `${stats?.mtimeMs} ${stats?.size}`;
}

/** Several runs may compile and load the same file at once. @param {string} path @param {string} text */
function replaceFile(path, text) {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(`${path}.${process.pid}`, text);
  renameSync(`${path}.${process.pid}`, path);
}

/** Gives the module what Vite and the bundler provide. It has no line break, so the source map stays valid. @param {string} file @param {string} code */
function preludeOf(file, code) {
  const needsRequire = /=> require\(/.test(code);
  if (!needsRequire && !code.includes('import.meta')) return '';
  const root = posix.relative(posix.dirname(compiledPath(file)), '.');
  const adapt = `__adaptModule(import.meta, '${root}/${file}');`;
  return `import { adaptModule as __adaptModule } from '${root}/build/adapt-module.js'; ${needsRequire ? 'const require = ' : ''}${adapt} `;
}

/** @param {string} file @param {string} text @returns {Promise<{ code: string, texts: string[] }>} */
async function compile(file, text) {
  // Node would resolve a `#` name to the source instead of the compiled module.
  const relative = text.replace(layerImport, (name) => relativeName(file, importedPath(file, name) ?? name));
  const { code, map } = await transformWithOxc(relative, file, {
    tsconfig: false,
    typescript: { onlyRemoveTypeImports: true, rewriteImportExtensions: 'rewrite' },
    jsx: { runtime: 'automatic' },
  });
  const source = posix.relative(posix.dirname(compiledPath(file)), file);
  const sourceMap = Buffer.from(JSON.stringify({ ...map, sources: [source], sourcesContent: undefined }));
  const body = code.replace(rawImport, 'from "$1.js"').replace(styleImport, '');
  return {
    code: `${preludeOf(file, code)}${body}\n//# sourceMappingURL=data:application/json;base64,${sourceMap.toString('base64')}\n`,
    texts: [...code.matchAll(rawImport)].map(([, path = '']) => posix.join(posix.dirname(file), path)),
  };
}

/** @param {string} root @param {string} file @returns {Promise<Entry>} */
async function writeModule(root, file) {
  // The stamp comes first, so that an edit during the compilation is noticed next time.
  const stamp = stampOf(root, file);
  const { code, texts } = await compile(file, readFileSync(join(root, file), 'utf8'));
  const stamps = { [file]: stamp, ...Object.fromEntries(texts.map((text) => [text, stampOf(root, text)])) };
  replaceFile(join(root, compiledPath(file)), code);
  for (const text of texts) {
    const content = readFileSync(join(root, text), 'utf8');
    replaceFile(join(root, compiledPath(text)), `export default ${JSON.stringify(content)};\n`);
  }
  return stamps;
}

/** Compiles the modules that have changed, and deletes the output of those that no longer exist. */
export async function compileModules(root = repositoryRoot) {
  const manifestFile = join(root, compiledFolder, 'manifest.json');
  const compiler = ['build/compile-modules.js', 'package-lock.json']
    .map((file) => stampOf(root, file))
    .join();
  const stored = existsSync(manifestFile) ? readFileSync(manifestFile, 'utf8') : '{}';
  /** @type {{ compiler?: string, modules?: Record<string, Entry> }} */
  const { compiler: previousCompiler, modules: previous = {} } = JSON.parse(stored);
  const files = new Set(sourceFiles(root).filter(isCompiled));
  for (const file of Object.keys(previous))
    if (!files.has(file)) rmSync(join(root, compiledPath(file)), { force: true });
  /** @type {Record<string, Entry>} */
  const modules = {};
  for (const file of files) {
    const entry = previousCompiler === compiler ? previous[file] : undefined;
    const isCurrent =
      entry && Object.entries(entry).every(([input, stamp]) => stampOf(root, input) === stamp);
    modules[file] = isCurrent ? entry : await writeModule(root, file);
  }
  const manifest = JSON.stringify({ compiler, modules });
  if (manifest !== stored) replaceFile(manifestFile, manifest);
}

/** A related run reads Vite's import graph, a watcher reloads through it, and coverage is mapped through it. @param {import('vitest/node').ResolvedConfig} config */
const needsVite = ({ watch, changed, related, coverage }) =>
  watch || Boolean(changed) || related !== undefined || coverage.enabled;

/** Resolves each import of a source module to its compiled form. @returns {import('vitest/config').Plugin} */
export function compiledModulesPlugin() {
  const root = normalizePath(repositoryRoot);
  let isEnabled = false;
  return {
    name: 'compiled-modules',
    enforce: 'pre',
    config: () => ({ test: { server: { deps: { external: [new RegExp(`/${compiledFolder}/`)] } } } }),
    configureVitest({ vitest }) {
      isEnabled = !needsVite(vitest.config);
    },
    async resolveId(source, importer) {
      if (!isEnabled || importer === undefined || !/^[.#]/.test(source)) return null;
      const file = importedPath(posix.relative(root, importer), source);
      if (file === null || !isCompiled(file)) return null;
      compiling ??= compileModules();
      await compiling;
      return posix.join(root, compiledPath(file));
    },
  };
}
