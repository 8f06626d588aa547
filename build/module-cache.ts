/** Completes the keys of Vitest's cache of transformed modules, which cover a module's file and Vitest's configuration. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vitest/config';
import { repositoryRoot } from './make.js';

/** These files define the import aliases and the compiler options. */
const settings = [
  'package.json',
  ...readdirSync(join(repositoryRoot, 'build'))
    .filter((name) => name.startsWith('tsconfig.'))
    .map((name) => `build/${name}`),
]
  .map((file) => readFileSync(join(repositoryRoot, file), 'utf8'))
  .join();

/** False for a module that must not be cached, because its code does not follow from its file. */
export function cacheKeyOf(id: string, source: string, seededFiles: readonly string[]): string | false {
  const isSeeded = seededFiles.some((file) => id.replace(/\?.*/, '').endsWith(`/${file}`));
  // Vitest overlooks a glob that has a type argument.
  return isSeeded || source.includes('import.meta.glob') ? false : settings;
}

/** `seededFiles` are those that a seeded bug edits while they are loaded. */
export const cacheKeys = (seededFiles: readonly string[]): Plugin => ({
  name: 'cache-keys',
  configureVitest: ({ experimental_defineCacheKeyGenerator: defineKey }) =>
    defineKey(({ id, sourceCode }) => cacheKeyOf(id, sourceCode, seededFiles)),
});
