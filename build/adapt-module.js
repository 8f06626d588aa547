// Lets a module in `.cache/compiled` behave as its source does under Vite and the bundler.
import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/**
 * Points `import.meta` at the source file, and adds the one form of `import.meta.glob` that the source uses.
 * @param {ImportMeta} meta @param {string} source relative to the compiled module
 * @returns {NodeJS.Require}
 */
export function adaptModule(meta, source) {
  const url = new URL(source, meta.url).href;
  const filename = fileURLToPath(url);
  const folder = dirname(filename);
  /** @param {string} pattern @param {{ query?: string, eager?: boolean }} options */
  const glob = (pattern, { query, eager }) => {
    const [, parent, suffix] = /^([^*]+)\/\*([^*/]+)$/.exec(pattern) ?? [];
    if (parent === undefined || suffix === undefined || query !== '?raw' || !eager)
      throw new Error(`${filename}: the tests support only an eager ?raw glob of the form FOLDER/*.SUFFIX`);
    const names = readdirSync(join(folder, parent)).filter((name) => name.endsWith(suffix));
    return Object.fromEntries(
      names.sort().map((name) => [`${parent}/${name}`, readFileSync(join(folder, parent, name), 'utf8')]),
    );
  };
  Object.assign(meta, { url, filename, dirname: folder, glob });
  return createRequire(url);
}
