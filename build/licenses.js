// Writes dist/THIRD-PARTY-LICENSES.txt from the lists of bundled packages that Vite emits.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** @typedef {{ name: string, version: string, identifier?: string, text?: string }} Bundled */

/** @param {string} root @param {readonly string[]} lists */
export function writeLicenses(root, lists) {
  const read = (/** @type {string} */ path) => readFileSync(join(root, 'node_modules', path), 'utf8');
  const manifestOf = (/** @type {string} */ name) => JSON.parse(read(`${name}/package.json`));
  // Tailwind's base styles are bundled but do not appear in the module graph.
  const { name, version, license } = manifestOf('tailwindcss');
  /** @type {Bundled[]} */
  const bundled = [
    { name, version, identifier: license, text: read('tailwindcss/LICENSE') },
    ...lists.flatMap((file) => JSON.parse(readFileSync(file, 'utf8'))),
  ];
  const sections = bundled.map(({ name, version, identifier, text }) => {
    const body =
      text ?? `The package has no licence file. Author: ${JSON.stringify(manifestOf(name).author)}`;
    return `${name} ${version} (${identifier})\n\n${body.trim()}`;
  });
  const text = ['Muster bundles the following packages.', ...new Set(sections.sort())];
  writeFileSync(join(root, 'dist/THIRD-PARTY-LICENSES.txt'), `${text.join(`\n\n${'-'.repeat(80)}\n`)}\n`);
}
