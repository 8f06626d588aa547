// `npm run coverage`: reports the source that the in-process tests run, and the components that no test renders.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { SourceMap } from 'node:module';
import { dirname, join, relative } from 'node:path';
import { parseArgs } from 'node:util';
import { buildFolders, repositoryRoot } from './make.js';
import { readArguments } from './read-arguments.js';

const usage = `Usage: npm run coverage -- [--browser] [FILTER...]

  --browser  also run the Chromium tests, and count the components that they render
  FILTER     run only the test files whose path contains this text`;
const folder = join(repositoryRoot, '.cache/coverage');
const reportFile = join(folder, 'coverage-final.json');
const pageCoverageFile = join(repositoryRoot, '.cache/page-coverage.txt');
const isComponentName = (/** @type {string} */ name) => /^[A-Z][a-z]/.test(name);

/** @param {readonly string[]} args @param {NodeJS.ProcessEnv} env */
function runTests(args, env = {}) {
  const vitest = join(repositoryRoot, 'node_modules/vitest/vitest.mjs');
  const { status } = spawnSync(process.execPath, [vitest, 'run', ...args], {
    cwd: repositoryRoot,
    env: { ...process.env, ...env },
    stdio: 'inherit',
  });
  if (status !== 0) process.exitCode = 1;
}

/** @returns {string[]} `FILE NAME` of each component that no in-process test has called */
function uncoveredComponents() {
  /** @type {Record<string, { fnMap: Record<string, { name: string }>, f: Record<string, number> }>} */
  const report = JSON.parse(readFileSync(reportFile, 'utf8'));
  return Object.entries(report)
    .filter(([file]) => file.endsWith('.tsx'))
    .flatMap(([file, { fnMap, f: calls }]) =>
      Object.entries(fnMap)
        .filter(([id, { name }]) => calls[id] === 0 && isComponentName(name))
        .map(([, { name }]) => `${relative(repositoryRoot, file)} ${name}`),
    );
}

/** @returns {Set<string>} `FILE NAME` of each component that Chromium has called */
function componentsInChromium() {
  const lines = new Set(readFileSync(pageCoverageFile, 'utf8').split('\n'));
  const calls = [...lines].map((line) => line.split(' ')).filter(([, , name = '']) => isComponentName(name));
  const components = new Set();
  for (const script of new Set(calls.map(([path = '']) => path))) {
    const file = join(buildFolders.development, 'renderer', script);
    // A few tests use the production build, which has no source maps.
    if (!existsSync(`${file}.map`)) continue;
    const code = readFileSync(file, 'utf8');
    const map = new SourceMap(JSON.parse(readFileSync(`${file}.map`, 'utf8')));
    for (const [, offset, name = ''] of calls.filter(([path]) => path === script)) {
      const before = code.slice(0, Number(offset)).split('\n');
      const entry = map.findEntry(before.length - 1, before.at(-1)?.length ?? 0);
      if (!('originalSource' in entry)) continue;
      // The bundler adds `$1` to a name that two files use.
      const source = relative(repositoryRoot, join(dirname(file), entry.originalSource));
      components.add(`${source} ${name.replace(/\$\d+$/, '')}`);
    }
  }
  return components;
}

const { values, positionals } = readArguments(usage, () =>
  parseArgs({ options: { browser: { type: 'boolean' } }, allowPositionals: true }),
);
mkdirSync(folder, { recursive: true });
rmSync(reportFile, { force: true });
writeFileSync(pageCoverageFile, '');
runTests([
  '--project=unit',
  '--project=dom',
  '--tagsFilter=!exhaustive',
  '--coverage',
  `--coverage.reportsDirectory=${folder}`,
  ...positionals,
]);
// Only the development build has source maps.
const pageCoverage = { TEST_PAGE_COVERAGE: pageCoverageFile, TEST_BUILD: 'development' };
if (values.browser) runTests(['--project=browser', '--project=warnings', ...positionals], pageCoverage);
const rendered = componentsInChromium();
const missing = uncoveredComponents().filter((component) => !rendered.has(component));
console.log(`\n${missing.length} components are not rendered by these tests:`);
for (const component of missing) console.log(`  ${component}`);
if (!values.browser) console.log('The Chromium tests were not run. Add --browser to include them.');
console.log(`The report by line is ${join(folder, 'index.html')}`);
