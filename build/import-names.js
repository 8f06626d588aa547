// How an import is spelled: relative within a layer, and with a `#` name from package.json between layers.
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { featureGroups, isBelow, layerOf } from './layers.js';

/** @type {{ imports: Record<string, string> }} */
const { imports } = JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8'));

/** `"#api/*": "./cluster/api/*"` gives the prefix `#api/` and the folder `cluster/api/`. */
const names = Object.entries(imports).map(([pattern, target]) => ({
  prefix: pattern.slice(0, -1),
  folder: target.slice(2, -1),
}));

/** The path from the root of an imported file, or null for a package. @param {string} importer @param {string} name */
export function importedPath(importer, name) {
  if (name.startsWith('.')) return posix.join(posix.dirname(importer), name);
  const found = names.find(({ prefix }) => name.startsWith(prefix));
  return found === undefined ? null : found.folder + name.slice(found.prefix.length);
}

/** @param {string} file */
const groupOf = (file) => Object.keys(featureGroups).find((group) => isBelow(file, group));

/** The spelling with which `importer` must import `file`. @param {string} importer @param {string} file */
export function importName(importer, file) {
  const isSameLayer = layerOf(importer) === layerOf(file) && groupOf(importer) === groupOf(file);
  const found = names.find(({ folder }) => file.startsWith(folder));
  // Vite bundles its configuration in the root with the relative imports only, and Node 20 cannot load TypeScript.
  if (!isSameLayer && found !== undefined && importer.includes('/'))
    return found.prefix + file.slice(found.folder.length);
  const relative = posix.relative(posix.dirname(importer), file);
  return relative.startsWith('../') ? relative : `./${relative}`;
}
