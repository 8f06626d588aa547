// A seeded bug is a source edit applied while the simulator is bundled or a test loads the file, so that no switch
// for it exists in the product. An edit that no longer matches the source fails the build.
import { readFileSync } from 'node:fs';
import { relative, sep } from 'node:path';
import { repositoryRoot } from '../make.js';

/**
 * `file` is relative to the repository root and must contain `original` exactly once.
 * @typedef {{ readonly file: string, readonly original: string, readonly replacement: string }} Edit
 */

/**
 * `breaks`: the violated invariant. `caughtBy`: the checkers that may detect it. `seeds`: the number of seeds
 * within which it must be detected. `profile`: the simulator options (profiles.js).
 * @typedef {object} SeededBug
 * @property {string} name
 * @property {'paxos'} [engine] Raft by default
 * @property {string} breaks
 * @property {readonly Edit[]} edits
 * @property {readonly string[]} caughtBy
 * @property {string} [message] Text that the failure must contain
 * @property {number} seeds
 * @property {import('./profiles.js').ProfileName} profile
 */

/**
 * A bug in code that guards data or access. `tests`: the unit test files in which a test must fail.
 * @typedef {Pick<SeededBug, 'name' | 'breaks' | 'edits'> & { readonly tests: readonly string[] }} GuardBug
 */

/** @param {string} source @param {Edit} edit @returns {string} */
export function mutate(source, { file, original, replacement }) {
  const times = source.split(original).length - 1;
  if (times !== 1)
    throw new Error(
      `a seeded bug does not match ${file}: this text occurs ${times} times instead of once:\n${original}\n` +
        'Update it in build/seeded-bugs/ so that it violates the same invariant.',
    );
  return source.replace(original, () => replacement);
}

/** Applies the edits to modules and to `?raw` imports. Fails if an edited file is not in the bundle. @param {readonly Edit[]} edits @returns {import('vite').Plugin} */
export function mutationPlugin(edits) {
  /** @type {Set<Edit>} */
  const applied = new Set();
  return {
    name: 'seeded-bug',
    enforce: 'pre',
    load(id) {
      const [path = id, query] = id.split('?');
      const file = relative(repositoryRoot, path).split(sep).join('/');
      const fileEdits = edits.filter((edit) => edit.file === file);
      for (const edit of fileEdits) applied.add(edit);
      if (fileEdits.length === 0) return null;
      const text = fileEdits.reduce(mutate, readFileSync(path, 'utf8'));
      return query === 'raw' ? `export default ${JSON.stringify(text)};` : text;
    },
    generateBundle() {
      const missing = edits.find((edit) => !applied.has(edit));
      if (missing !== undefined) throw new Error(`${missing.file} is not part of the simulator`);
    },
  };
}
