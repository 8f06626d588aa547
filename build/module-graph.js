// Parses the source files and builds their import graph.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { join, posix } from 'node:path';
import { parseSync } from 'vite';
import { importedPath } from './import-names.js';
import { sourceFile } from './layers.js';

/**
 * @typedef {{ readonly kind: 'file', readonly name: string, readonly file: string, readonly exists: boolean, readonly isLoaded: boolean }} FileTarget
 * @typedef {FileTarget | { readonly kind: 'package' | 'builtin', readonly name: string }} Target
 * @typedef {ReadonlyMap<string, readonly Target[]>} ModuleGraph imports of each file, as paths from the root
 */

/** Visits `import('x')` types and expressions. @param {unknown} node @param {(name: string, isLoaded: boolean) => void} onImport */
function visitDynamicImports(node, onImport) {
  if (Array.isArray(node)) {
    for (const item of node) visitDynamicImports(item, onImport);
    return;
  }
  if (typeof node !== 'object' || node === null) return;
  const { type, source } = /** @type {{ type?: string, source?: { value?: unknown } | null }} */ (node);
  if ((type === 'TSImportType' || type === 'ImportExpression') && typeof source?.value === 'string')
    onImport(source.value, type === 'ImportExpression');
  for (const value of Object.values(node)) visitDynamicImports(value, onImport);
}

/**
 * The module names that a file imports, and for each whether it is loaded at run time. An import of types is not.
 * @param {string} file @param {string} text
 */
export function parseImports(file, text) {
  const { module, program, errors } = parseSync(file, text);
  const [error] = errors;
  if (error !== undefined) throw new Error(`${file} cannot be parsed: ${error.message}`);
  /** @type {Map<string, boolean>} */
  const names = new Map();
  /** @param {string} name @param {boolean} isLoaded */
  const add = (name, isLoaded) => names.set(name, isLoaded || names.get(name) === true);
  // The compiler removes `import type { A }`, but `import { type A }` still loads the module.
  for (const { moduleRequest, start } of module.staticImports)
    add(moduleRequest.value, !text.startsWith('import type ', start));
  for (const { entries } of module.staticExports)
    for (const { moduleRequest, isType } of entries) if (moduleRequest) add(moduleRequest.value, !isType);
  if (text.includes('import(')) visitDynamicImports(program.body, add);
  return [...names];
}

/** @param {string} name `@scope/package/path` or `package/path` */
const packageName = (name) =>
  name
    .split('/')
    .slice(0, name.startsWith('@') ? 2 : 1)
    .join('/');

/** @param {{ root: string, importer: string, name: string, isLoaded: boolean }} options @returns {Target} */
function resolve({ root, importer, name, isLoaded }) {
  const [path = name] = name.split('?');
  const file = importedPath(importer, path);
  if (file !== null)
    return { kind: 'file', name: path, file, exists: existsSync(join(root, file)), isLoaded };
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

const sourceFolders = ['build', 'cluster', 'electron', 'renderer', 'verify'];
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
      parseImports(file, readFileSync(join(root, file), 'utf8')).map(([name, isLoaded]) =>
        resolve({ root, importer: file, name, isLoaded }),
      ),
    ]),
  );
}
