// Generates the `overrides` of biome.json from the layer table. layers.test.ts checks that they are current.
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { isBelow, layers } from './layers.js';
import { repositoryRoot } from './make.js';

/** Globals that are forbidden in pure layers. The type check alone does not exclude all of them. */
const pureDenied = {
  Date: 'Use the Clock port.',
  console: 'Return the value, or log it through the Trace port.',
  process: 'Pure layers must not use Node APIs.',
  Buffer: 'Use Uint8Array.',
  setTimeout: 'Use the Clock port.',
  setInterval: 'Use the Clock port.',
  setImmediate: 'Use the Clock port.',
  queueMicrotask: 'Pure layers must be synchronous.',
};
const rendererDenied = {
  Buffer: 'Use Uint8Array.',
  process: 'Node APIs are not available in the browser.',
  require: 'Node APIs are not available in the browser.',
};

/** @param {string} prefix @param {boolean} filesOnly */
const sources = (prefix, filesOnly) => `${prefix}/${filesOnly ? '*' : '**/*'}.{ts,tsx}`;

/** @param {import('./layers.js').Runtime} runtime */
const globs = (runtime) =>
  layers
    .filter((layer) => layer.runtime === runtime)
    .map(({ folder, filesOnly }) => sources(folder, filesOnly ?? false));

const nodeFoldersInPure = layers
  .filter(
    ({ folder, runtime }) =>
      runtime === 'node' && layers.some((outer) => outer.runtime === 'pure' && isBelow(folder, outer.folder)),
  )
  .map(({ folder }) => folder);

const tests = '**/*.test.{ts,tsx}';
const testSupport = '**/testing/**';

/** @returns {readonly unknown[]} the value of `overrides` in biome.json */
export function biomeOverrides() {
  return [
    {
      includes: [
        ...globs('pure'),
        ...nodeFoldersInPure.map((folder) => `!${folder}/**`),
        `!${tests}`,
        `!${testSupport}`,
      ],
      plugins: ['./build/no-math-random.grit'],
      linter: {
        rules: {
          style: {
            noRestrictedGlobals: { level: 'error', options: { deniedGlobals: pureDenied } },
          },
          correctness: { noNodejsModules: 'error' },
          suspicious: { noConsole: 'error' },
        },
      },
    },
    {
      includes: [...globs('renderer'), `!${tests}`, `!${testSupport}`],
      plugins: ['./build/effect-results.grit'],
      linter: {
        rules: {
          style: { noRestrictedGlobals: { level: 'error', options: { deniedGlobals: rendererDenied } } },
          correctness: { noNodejsModules: 'error' },
          suspicious: { noConsole: 'error' },
        },
      },
    },
    {
      includes: [tests, testSupport],
      linter: { rules: { complexity: { noExcessiveLinesPerFunction: 'off' } } },
    },
    {
      includes: ['*.ts', 'build/build-once.ts', 'build/electron-builder.config.js'],
      linter: { rules: { style: { noDefaultExport: 'off' } } },
    },
  ];
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  const file = join(repositoryRoot, 'biome.json');
  const config = JSON.parse(readFileSync(file, 'utf8'));
  writeFileSync(file, JSON.stringify({ ...config, overrides: biomeOverrides() }));
  execFileSync(join(repositoryRoot, 'node_modules/.bin/biome'), ['format', '--write', file]);
}
