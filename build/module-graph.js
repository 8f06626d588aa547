// Parses the source files and builds their import graph.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { join, posix } from 'node:path';
import { parseSync } from 'vite';
import { sourceFile } from './layers.js';

/**
 * @typedef {{ readonly kind: 'file', readonly file: string, readonly exists: boolean }} FileTarget
 * @typedef {FileTarget | { readonly kind: 'package' | 'builtin', readonly name: string }} Target
 * @typedef {ReadonlyMap<string, readonly Target[]>} ModuleGraph imports of each file, as paths from the root
 */

/** Visits `import('x')` types and expressions. @param {unknown} node @param {(name: string) => void} onImport */
function visitDynamicImports(node, onImport) {
  if (Array.isArray(node)) {
    for (const item of node) visitDynamicImports(item, onImport);
    return;
  }
  if (typeof node !== 'object' || node === null) return;
  const { type, source } = /** @type {{ type?: string, source?: { value?: unknown } | null }} */ (node);
  if ((type === 'TSImportType' || type === 'ImportExpression') && typeof source?.value === 'string')
    onImport(source.value);
  for (const value of Object.values(node)) visitDynamicImports(value, onImport);
}

/** The module names a file imports, statically, dynamically or as a type. @param {string} file @param {string} text */
export function parseImports(file, text) {
  const { module, program, errors } = parseSync(file, text);
  const [error] = errors;
  if (error !== undefined) throw new Error(`${file} cannot be parsed: ${error.message}`);
  const names = new Set(module.staticImports.map((statement) => statement.moduleRequest.value));
  for (const { entries } of module.staticExports)
    for (const { moduleRequest } of entries) if (moduleRequest) names.add(moduleRequest.value);
  if (text.includes('import(')) visitDynamicImports(program.body, (name) => names.add(name));
  return [...names];
}

/** @param {string} name `@scope/package/path` or `package/path` */
const packageName = (name) =>
  name
    .split('/')
    .slice(0, name.startsWith('@') ? 2 : 1)
    .join('/');

/** @param {{ root: string, importer: string, name: string }} options @returns {Target} */
function resolve({ root, importer, name }) {
  const [path = name] = name.split('?');
  if (path.startsWith('.')) {
    const file = posix.join(posix.dirname(importer), path);
    return { kind: 'file', file, exists: existsSync(join(root, file)) };
  }
  return isBuiltin(path) ? { kind: 'builtin', name: path } : { kind: 'package', name: packageName(path) };
}

/** @param {{ root: string, folder: string, skip: readonly string[] }} options @returns {string[]} source files below a folder */
function listSourceFiles({ root, folder, skip }) {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = posix.join(folder, entry.name);
    if (skip.includes(path)) return [];
    if (entry.isDirectory()) return listSourceFiles({ root, folder: path, skip });
    return sourceFile.test(path) ? [path] : [];
  });
}

const sourceFolders = ['build', 'cluster', 'electron', 'renderer'];
/** These files violate the rules on purpose. */
const canaries = 'build/canary';

/** @param {string} root @returns {string[]} every source file of the repository */
export function sourceFiles(root) {
  const nested = sourceFolders
    .filter((folder) => existsSync(join(root, folder)))
    .flatMap((folder) => listSourceFiles({ root, folder, skip: [canaries] }));
  const atRoot = readdirSync(root).filter((name) => sourceFile.test(name));
  return [...nested, ...atRoot].sort();
}

/** @param {string} root @param {readonly string[]} files @returns {ModuleGraph} */
export function readGraph(root, files = sourceFiles(root)) {
  return new Map(
    files.map((file) => [
      file,
      parseImports(file, readFileSync(join(root, file), 'utf8')).map((name) =>
        resolve({ root, importer: file, name }),
      ),
    ]),
  );
}
