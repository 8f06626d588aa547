// `npm test`: the quick tests, and the other unit tests that concern the changed files. `--slow` runs the slow tests
// instead, and `--all` runs both with the tests tagged `exhaustive`. A file filter selects among all tests:
// `npm test -- cluster/engine/raft`. Other arguments go to Vitest. With CI=true or --ci a skipped test fails the run.
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { parseCLI } from 'vitest/node';
import { findElectron, hostContext } from './electron-binary.js';
import { repositoryRoot } from './make.js';
import { bin, runNode } from './run-node.js';
import { formatSummary, mergeReports, slowestFiles, summarizeReport } from './test-report.js';
import { changedFiles, omittedTestsFor } from './test-selection.js';

const testsTimeoutMs = 180 * 60_000;
/** Why a run leaves out the tests with a tag. @type {Readonly<Record<string, string>>} */
const omissions = {
  posix: 'tests that need a POSIX system.',
  linux: 'tests that need Linux.',
  quick: 'quick tests of these files: `npm test` runs them.',
  slow: 'slow tests of these files: `npm test -- --slow` runs them.',
  exhaustive: 'exhaustive tests: `npm run test:all` runs them.',
};
const unsupportedTags = [
  ...(process.platform === 'win32' ? ['posix'] : []),
  ...(process.platform === 'linux' ? [] : ['linux']),
];
/** The two groups run in parallel, because loading the console uses only one core. */
const quickProjects = [['unit'], ['dom', 'smoke']];
/** Vitest's main process transforms every module, which leaves much short-lived garbage. */
const v8Options = ['--min-semi-space-size=32', '--max-semi-space-size=64'];

/** @typedef {import('./test-report.js').Report} Report */

/** @param {readonly string[]} args @param {NodeJS.ProcessEnv} env @param {string} name @returns {Promise<Report>} */
async function runVitest(args, env, name) {
  const reportFile = join(repositoryRoot, `.cache/${name}-report.json`);
  mkdirSync(dirname(reportFile), { recursive: true });
  rmSync(reportFile, { force: true });
  const reporter = ['--reporter=json', `--outputFile.json=${reportFile}`];
  const { code, text } = await runNode(
    [...v8Options, bin('vitest/vitest.mjs'), 'run', ...reporter, ...args],
    {
      timeoutMs: testsTimeoutMs,
      output: 'inherit',
      env,
    },
  );
  if (!existsSync(reportFile)) {
    console.log(`FAILED  Vitest exited without a report${text}`);
    return { numPassedTests: 0, numFailedTests: 1, testResults: [] };
  }
  /** @type {Report} */
  const report = JSON.parse(readFileSync(reportFile, 'utf8'));
  // An unhandled error outside any test also fails the run.
  const isExplained = code === 0 || report.testResults.some(({ status }) => status === 'failed');
  return isExplained ? report : { ...report, numFailedTests: 1 };
}

/**
 * Runs the tests tagged `alone` after the others, one file at a time.
 * @param {{ name?: string, options: readonly string[], filters: readonly string[], omittedTags: readonly string[], env: NodeJS.ProcessEnv }} run
 * @returns {Promise<Report>}
 */
async function runTests({ name = 'test', options, filters, omittedTags, env }) {
  const args = [...options, ...omittedTags.map((tag) => `--tagsFilter=!${tag}`)];
  // The second run selects by file, and would ignore a filter by name.
  if (filters.some((filter) => /^(-t|--testNamePattern)/.test(filter)))
    return runVitest([...args, ...filters], env, name);
  const isAlone = (/** @type {{ tags?: readonly string[] }} */ { tags = [] }) =>
    tags.includes('alone') && !tags.some((tag) => omittedTags.includes(tag));
  const first = await runVitest([...args, '--tagsFilter=!alone', ...filters], env, name);
  const files = first.testResults
    .filter((file) => file.assertionResults.some(isAlone))
    .map((file) => file.name);
  if (files.length === 0) return first;
  const second = await runVitest(
    [...args, '--tagsFilter=alone', ...files],
    {
      ...env,
      VITEST_MAX_WORKERS: '1',
    },
    name,
  );
  return {
    numPassedTests: first.numPassedTests + second.numPassedTests,
    numFailedTests: first.numFailedTests + second.numFailedTests,
    testResults: [first, second].flatMap((report) =>
      report.testResults.map((file) => ({
        ...file,
        assertionResults: file.assertionResults.filter((test) => isAlone(test) === (report === second)),
      })),
    ),
  };
}

/** @param {import('./test-report.js').TestSummary['skipped']} skipped */
function printSkipped(skipped) {
  for (const { file, tests } of skipped) {
    console.log(`SKIPPED ${relative(repositoryRoot, file)}`);
    for (const test of tests) console.log(`          ${test}`);
  }
}

/** Keeps the transformed modules for the next run. @param {readonly string[]} projects */
function quickOptions(projects) {
  const cache = join(repositoryRoot, 'node_modules/.cache', `vitest-${projects[0]}`);
  return [
    '--reporter=minimal',
    '--experimental.fsModuleCache',
    `--experimental.fsModuleCachePath=${cache}`,
    ...projects.map((name) => `--project=${name}`),
  ];
}

/** With further options, one process runs all projects, so that an output file is written once. @param {readonly string[]} filters @param {readonly string[]} omittedTags */
async function runQuickTests(filters, omittedTags) {
  const env = { TEST_SAMPLE: 'true', TEST_SLOW: 'false' };
  const groups = filters.length === 0 ? quickProjects : [quickProjects.flat()];
  const reports = await Promise.all(
    groups.map((projects) =>
      runTests({ name: projects.join('-'), options: quickOptions(projects), filters, omittedTags, env }),
    ),
  );
  return reports.reduce(mergeReports);
}

/** Runs the omitted tests of the changed files. In CI, the slow run follows and has them. @param {readonly string[]} filters */
async function runTestsOfChanges(filters) {
  const files = omittedTestsFor(changedFiles());
  if (files.length === 0) return null;
  console.log(
    `Running further unit tests for the changed files, in ${[...new Set(files.map(dirname))].join(', ')}.`,
  );
  return runTests({
    options: quickOptions(['unit', 'dom']),
    filters: [...filters, ...files],
    omittedTags: [...unsupportedTags, 'exhaustive'],
    env: { TEST_SAMPLE: 'true', TEST_SLOW: 'true' },
  });
}

async function main() {
  const args = process.argv.slice(2);
  const strict = args.includes('--ci') || process.env['CI'] === 'true';
  const filters = args.filter((arg) => !['--ci', '--all', '--slow'].includes(arg));
  const fileFilters = parseCLI(['vitest', 'run', ...filters]).filter;
  const isSlow = args.includes('--slow');
  const isQuick = !isSlow && !args.includes('--all') && fileFilters.length === 0;
  const omittedTags = [
    ...unsupportedTags,
    ...(isQuick || isSlow ? ['exhaustive'] : []),
    ...(isQuick ? ['slow'] : []),
  ];
  const kind = isSlow ? 'the slow tests' : 'all tests, including the exhaustive ones,';
  console.log(
    isQuick
      ? 'Running the quick tests. Only failures and the summary are printed.'
      : `Running ${kind} of ${fileFilters.length === 0 ? 'all files' : `the files that match ${fileFilters.join(', ')}`}.`,
  );
  const env = { TEST_SAMPLE: 'false', TEST_SLOW: String(isSlow) };
  const first = isQuick
    ? await runQuickTests(filters, omittedTags)
    : await runTests({ options: ['--reporter=default'], filters, omittedTags, env });
  const changed = isQuick && !strict ? await runTestsOfChanges(filters) : null;
  const report = changed === null ? first : mergeReports(first, changed);
  const tests = summarizeReport(report, { omittedTags });
  const skipped = tests.skipped.reduce((sum, file) => sum + file.tests.length, 0);
  if (strict || isSlow) {
    console.log('The slowest files:');
    for (const { file, seconds } of slowestFiles(report, isQuick ? 5 : 25))
      console.log(`${String(seconds).padStart(6)} s  ${relative(repositoryRoot, file)}`);
  }
  printSkipped(tests.skipped);
  const electron = findElectron(hostContext(repositoryRoot));
  for (const [tag, count] of Object.entries(tests.omitted)) console.log(`NOT RUN ${count} ${omissions[tag]}`);
  if (isQuick)
    console.log('`npm run check` checks the source, and `npm test -- --slow` runs the other test files.');
  else if (electron.kind === 'missing') console.log(`NOT RUN the Electron tests: ${electron.why}`);
  if (strict && skipped > 0) console.log(`FAILED  ${skipped} tests were skipped, which is not allowed in CI`);
  const failed = tests.failed + (strict && skipped > 0 ? 1 : 0);
  console.log(formatSummary({ passed: tests.passed, failed, skipped }));
  process.exitCode = failed === 0 ? 0 : 1;
}

await main();
