// Divides the unit, DOM and smoke tests between `npm test` and the slow run by their tags. Any other run has all of them.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { repositoryRoot } from './make.js';
import { kinds, listTestFiles } from './test-stages.js';

/** The process tests that need only Node and run on every system. */
export const smokeFiles = [
  'verify/e2e/drill.process.test.ts',
  'verify/e2e/member.process.test.ts',
  'verify/e2e/znodes.process.test.ts',
];

/**
 * The values of TEST_PART. A part has either the tests with one of its tags, or those with none of them.
 * @type {Readonly<Record<string, { readonly tags: readonly string[], readonly isTagged: boolean }>>}
 */
const parts = {
  quick: { tags: ['slow', 'slow-file'], isTagged: false },
  changes: { tags: ['slow', 'slow-file'], isTagged: true },
  slow: { tags: ['slow', 'slow-file', 'sampled'], isTagged: true },
};

/** @param {string} file */
export const isDivided = (file) => kinds.unit.test(file) || smokeFiles.includes(file);

/** Whether a run has a test with these tags. @param {string} part @param {string} file @param {readonly string[]} tags */
export function isInPart(part, file, tags) {
  const selection = isDivided(file) ? parts[part] : undefined;
  return selection === undefined || selection.tags.some((tag) => tags.includes(tag)) === selection.isTagged;
}

/** Vitest loads a file even if its filter leaves none of the tests, so such files are excluded. @param {string} part */
export function omittedFiles(part) {
  if (!(part in parts)) return [];
  return listTestFiles().filter((file) => {
    const source = readFileSync(join(repositoryRoot, file), 'utf8');
    const moduleTags = source.match(/(?<=@module-tag )[\w-]+/g) ?? [];
    const testTags = source.includes("'slow'") ? ['slow'] : [];
    return !isInPart(part, file, moduleTags) && !isInPart(part, file, [...moduleTags, ...testTags]);
  });
}

/**
 * Adds the part to the tag filters of one project. The command line can only set those of all projects.
 * @param {string} part @returns {import('vitest/config').Plugin}
 */
export const partFilter = (part) => ({
  name: 'part-filter',
  api: { vitest: { experimental: { ignoreFsModuleCache: true } } },
  configureVitest({ project: { config } }) {
    const selection = parts[part];
    if (selection === undefined) return;
    const filter = `${selection.isTagged ? '' : '!'}(${selection.tags.join(' || ')})`;
    config.tagsFilter = [...(config.tagsFilter ?? []), filter];
  },
});
