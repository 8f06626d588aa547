// Checks a module graph for forbidden imports, import cycles and unreachable files.

import { entries } from './entry-points.js';
import { importName } from './import-names.js';
import {
  featureGroups,
  hostChanges,
  isBelow,
  layerOf,
  programFolders,
  testFile,
  testImports,
  testPackages,
  testSupportFile,
} from './layers.js';

/** @typedef {import('./module-graph.js').ModuleGraph} ModuleGraph */
/** @typedef {import('./module-graph.js').Target} Target */
/** @typedef {import('./layers.js').Layer} Layer */

/** @param {string} file */
const isTestCode = (file) => testFile.test(file) || testSupportFile.test(file);

/** @param {string} file @returns {readonly string[]} what a test may import beyond its layer */
function extraTestImports(file) {
  if (!isTestCode(file)) return [];
  const top = file.split('/')[0] ?? '';
  return top in testImports ? testImports[/** @type {keyof typeof testImports} */ (top)] : [];
}

/** @param {string} importer @param {Layer} layer @param {string} imported @returns {string | null} */
function checkFileImport(importer, layer, imported) {
  if (testSupportFile.test(imported) && !isTestCode(importer))
    return `imports ${imported}, which is for tests only`;
  const mayChangeHosts = isTestCode(importer) || hostChanges.importers.some((it) => isBelow(importer, it));
  if (hostChanges.files.includes(imported) && !mayChangeHosts)
    return `imports ${imported}, but only the runner may change a host`;
  if (layerOf(imported) === layer) return null;
  if (programFolders.some((folder) => isBelow(imported, folder)))
    return `imports ${imported}, which is an entry point`;
  const allowed = [...layer.imports, ...extraTestImports(importer)];
  // Permission for a layer does not extend to the layers nested in it.
  const isWholeTree = (/** @type {string} */ folder) => !folder.includes('/');
  return allowed.some(
    (folder) => isBelow(imported, folder) && (isWholeTree(folder) || layerOf(folder) === layerOf(imported)),
  )
    ? null
    : `imports ${imported}, but ${layer.folder} may not import ${layerOf(imported)?.folder ?? 'it'}`;
}

/** @param {string} importer @param {Layer} layer @param {string} name @returns {string | null} */
function checkPackageImport(importer, layer, name) {
  const allowed = [...layer.packages, ...(isTestCode(importer) ? testPackages : [])];
  return allowed.includes('*') || allowed.includes(name)
    ? null
    : `imports the package ${name}, but ${layer.folder} may not`;
}

/** @param {string} importer @param {Layer} layer @param {string} name @returns {string | null} */
function checkBuiltinImport(importer, layer, name) {
  if (!name.startsWith('node:')) return `imports ${name} without its node: prefix`;
  const hasNode = layer.runtime !== 'pure' && layer.runtime !== 'renderer';
  return hasNode || isTestCode(importer)
    ? null
    : `imports ${name}, but ${layer.folder} may not use Node APIs`;
}

/** @param {string} importer @param {Layer} layer @param {Target} target @returns {string | null} */
function checkImport(importer, layer, target) {
  switch (target.kind) {
    case 'file':
      return target.exists
        ? checkFileImport(importer, layer, target.file)
        : `imports ${target.file}, which does not exist`;
    case 'package':
      return checkPackageImport(importer, layer, target.name);
    case 'builtin':
      return checkBuiltinImport(importer, layer, target.name);
  }
}

/** Also reports files outside every layer. @param {ModuleGraph} graph @returns {string[]} */
export function forbiddenImports(graph) {
  return [...graph].flatMap(([file, targets]) => {
    const layer = layerOf(file);
    if (layer === null) return [`${file} belongs to no layer of build/layers.js`];
    return targets.flatMap((target) => {
      const violation = checkImport(file, layer, target);
      return violation === null ? [] : [`${file} ${violation}`];
    });
  });
}

/** Finds relative imports between layers, and `#` imports within one. @param {ModuleGraph} graph @returns {string[]} */
export function misspelledImports(graph) {
  return [...graph].flatMap(([importer, targets]) =>
    targets.flatMap((target) => {
      const expected = target.kind === 'file' ? importName(importer, target.file) : target.name;
      return expected === target.name ? [] : [`${importer} must import ${target.name} as ${expected}`];
    }),
  );
}

/** @param {ModuleGraph} graph @param {string} file @returns {string[]} the source files it imports */
const importedFiles = (graph, file) =>
  (graph.get(file) ?? []).flatMap((target) =>
    target.kind === 'file' && graph.has(target.file) ? [target.file] : [],
  );

/**
 * Follows the imports of a group. Beyond the group's own files, an import of types does not count, because it runs
 * no code: the supervisor's interfaces mention the type of a member's faults.
 * @param {ModuleGraph} graph @param {string} group @param {readonly string[]} forbidden @returns {string[]}
 */
function forbiddenChains(graph, group, forbidden) {
  const files = [...graph.keys()].filter((file) => isBelow(file, group) && !isTestCode(file));
  const chains = new Map(files.map((file) => [file, file]));
  /** @type {string[]} */
  const found = [];
  // The loop also visits the entries that it adds.
  for (const [file, chain] of chains) {
    const targets = (graph.get(file) ?? []).filter((target) => target.kind === 'file');
    for (const { file: next, isLoaded } of targets.filter((it) => it.isLoaded || isBelow(file, group))) {
      const folder = forbidden.find((it) => isBelow(next, it));
      if (folder !== undefined) found.push(`${group} may not import ${folder}: ${chain} → ${next}`);
      else if (isLoaded && !chains.has(next)) chains.set(next, `${chain} → ${next}`);
    }
  }
  return found;
}

/** Finds features outside every group, and imports that `featureGroups` forbids. @param {ModuleGraph} graph @returns {string[]} */
export function groupViolations(graph) {
  const groups = Object.entries(featureGroups);
  const ungrouped = [...graph.keys()].filter(
    (file) => isBelow(file, 'cluster/features') && !groups.some(([group]) => isBelow(file, group)),
  );
  return [
    ...ungrouped.map((file) => `${file} belongs to no group of features in build/layers.js`),
    ...groups.flatMap(([group, forbidden]) => forbiddenChains(graph, group, forbidden)),
  ];
}

/** @param {ReadonlyMap<string, Iterable<string>>} edges @returns {string[]} one path per edge that closes a cycle */
function findCycles(edges) {
  /** @type {Set<string>} */
  const visited = new Set();
  /** @type {string[]} */
  const cycles = [];
  /** @param {string} name @param {readonly string[]} path */
  const visit = (name, path) => {
    const index = path.indexOf(name);
    if (index !== -1) cycles.push([...path.slice(index), name].join(' → '));
    if (index !== -1 || visited.has(name)) return;
    for (const next of edges.get(name) ?? []) visit(next, [...path, name]);
    visited.add(name);
  };
  for (const name of edges.keys()) visit(name, []);
  return cycles;
}

/** @param {ModuleGraph} graph @returns {string[]} */
export function importCycles(graph) {
  const edges = new Map([...graph.keys()].map((file) => [file, importedFiles(graph, file)]));
  return findCycles(edges).map((cycle) => `import cycle: ${cycle}`);
}

/** Each pattern divides files into folders that must form no cycle: the components of `cluster/`, and the stages of an outage. */
const folderPatterns = [
  /^cluster\/((engine|control|features\/[^/]+)\/)?[^/]+(?=\/)/,
  /^cluster\/features\/production\/outage\/[^/]+(?=\/)/,
];

/** Finds folders that import each other although their files do not. @param {ModuleGraph} graph @returns {string[]} */
export const folderCycles = (graph) => folderPatterns.flatMap((pattern) => cyclesBetween(graph, pattern));

/** @param {ModuleGraph} graph @param {RegExp} folderPattern @returns {string[]} */
function cyclesBetween(graph, folderPattern) {
  const componentOf = (/** @type {string} */ file) => folderPattern.exec(file)?.[0];
  /** @type {Map<string, Set<string>>} */
  const edges = new Map();
  for (const file of graph.keys()) {
    const from = componentOf(file);
    if (from === undefined || isTestCode(file)) continue;
    const targets = edges.get(from) ?? new Set();
    edges.set(from, targets);
    for (const to of importedFiles(graph, file).map(componentOf))
      if (to !== undefined && to !== from) targets.add(to);
  }
  return findCycles(edges).map((cycle) => `folder cycle: ${cycle}`);
}

/** @param {string} file */
const isProgram = (file) =>
  programFolders.some((folder) => isBelow(file, folder)) && file.split('/').length === 3;

/** @param {ModuleGraph} graph @returns {string[]} one message per unreachable file */
export function unreachableFiles(graph) {
  const queue = [...graph.keys()].filter(
    (file) => entries.includes(file) || isProgram(file) || testFile.test(file),
  );
  const reached = new Set(queue);
  for (let file = queue.pop(); file !== undefined; file = queue.pop())
    for (const next of importedFiles(graph, file))
      if (!reached.has(next)) {
        reached.add(next);
        queue.push(next);
      }
  return [...graph.keys()]
    .filter((file) => !reached.has(file.replace(/\.d\.ts$/, '.js')) && !reached.has(file))
    .map((file) => `${file} is not reachable from any entry point or test`);
}

/** @param {ModuleGraph} graph @returns {string[]} every violation, one line each */
export function layerViolations(graph) {
  if (graph.size === 0) throw new Error('no source files found');
  return [
    ...forbiddenImports(graph),
    ...misspelledImports(graph),
    ...groupViolations(graph),
    ...importCycles(graph),
    ...folderCycles(graph),
    ...unreachableFiles(graph),
  ];
}
