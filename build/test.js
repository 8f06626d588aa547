// `npm test`: the quick tests, and the other unit tests that import a changed file. `--slow` runs the slow tests
// instead, `--stage=NAME` those of one stage of CI, and `--all` runs all with the tests tagged `exhaustive`. A file
// filter selects among all tests: `npm test -- cluster/engine/raft`. Other arguments go to Vitest. With CI=true or
// --ci a skipped test fails the run.
import { appendFileSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { parseCLI } from 'vitest/node';
import { changedFiles, changedModules } from './changed-modules.js';
import { findElectron, hostContext } from './electron-binary.js';
import { repositoryRoot } from './make.js';
import { bin, runNode } from './run-node.js';
import { formatFailures, formatSummary, mergeReports, summarizeReport } from './test-report.js';
import { isInPart, omittedFiles } from './test-selection.js';
import { selectStage, stageNames } from './test-stages.js';
import { formatFileTimes } from './test-times.js';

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
/** Vitest's main process transforms every test file, which leaves much short-lived garbage. */
const v8Options = ['--min-semi-space-size=32', '--max-semi-space-size=64'];

/** @typedef {import('./test-report.js').Report} Report */

/** @param {readonly string[]} args beginning with Vitest's command @param {NodeJS.ProcessEnv} env @param {string} name @returns {Promise<Report>} */
async function runVitest(args, env, name) {
  const reportFile = join(repositoryRoot, `.cache/${name}-report.json`);
  mkdirSync(dirname(reportFile), { recursive: true });
  rmSync(reportFile, { force: true });
  const reporter = ['--reporter=json', `--outputFile.json=${reportFile}`];
  const { code, text } = await runNode([...v8Options, bin('vitest/vitest.mjs'), ...args, ...reporter], {
    timeoutMs: testsTimeoutMs,
    output: 'inherit',
    env,
  });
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

/** @param {string} file */
const fromRoot = (file) => relative(repositoryRoot, file).replaceAll('\\', '/');

/** @param {readonly string[]} omittedTags */
const tagFilters = (omittedTags) => omittedTags.map((tag) => `--tagsFilter=!${tag}`);

/**
 * Runs the tests tagged `alone` after the others, one file at a time.
 * @param {{ name?: string, options: readonly string[], filters: readonly string[], omittedTags: readonly string[], env: NodeJS.ProcessEnv }} run
 * @returns {Promise<Report>}
 */
async function runTests({ name = 'test', options, filters, omittedTags, env }) {
  const args = ['run', ...options, ...tagFilters(omittedTags)];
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
    console.log(`SKIPPED ${fromRoot(file)}`);
    for (const test of tests) console.log(`          ${test}`);
  }
}

/** @param {readonly string[]} projects */
const quickOptions = (projects) => ['--reporter=minimal', ...projects.map((name) => `--project=${name}`)];

/** With further options, one process runs all projects, so that an output file is written once. @param {readonly string[]} filters @param {readonly string[]} omittedTags */
async function runQuickTests(filters, omittedTags) {
  const groups = filters.length === 0 ? quickProjects : [quickProjects.flat()];
  const reports = await Promise.all(
    groups.map((projects, index) => {
      const name = projects.join('-');
      // Vitest empties its cache after an installation, which must not happen while another group uses it.
      const env = { TEST_SAMPLE: 'true', TEST_PART: 'quick', ...(index > 0 && { TEST_CACHE: name }) };
      return runTests({ name, options: quickOptions(projects), filters, omittedTags, env });
    }),
  );
  return reports.reduce(mergeReports);
}

/** Runs the omitted unit tests that import a changed file. In CI, the slow run has them. @param {readonly string[]} options */
async function runTestsOfChanges(options) {
  const modules = changedModules(changedFiles());
  if (modules.length === 0) return null;
  console.log('Running the further unit tests that import a changed file. `--ci` leaves them out.');
  const selection = [...quickOptions(['unit', 'dom']), ...tagFilters([...unsupportedTags, 'exhaustive'])];
  const args = ['related', ...modules, '--run', '--passWithNoTests', ...selection, ...options];
  return runVitest(args, { TEST_SAMPLE: 'true', TEST_PART: 'changes' }, 'changes');
}

/** Runs the slow tests of a stage. A file that no project of Vitest selects fails. @param {string} name @param {Parameters<typeof runTests>[0]} run */
async function runStage(name, run) {
  const stage = selectStage(name);
  if (stage === null) {
    console.error(`There is no stage "${name}". Use --stage=NAME with one of ${stageNames.join(', ')}.`);
    process.exit(2);
  }
  const quickFiles = omittedFiles(run.env['TEST_PART'] ?? 'all');
  const files = stage.files.filter((file) => !quickFiles.includes(file));
  const options = [...run.options, ...stage.projects.map((project) => `--project=${project}`)];
  const report = await runTests({ ...run, options, filters: [...run.filters, ...files] });
  const loaded = report.testResults.map((file) => fromRoot(file.name));
  const missing = run.filters.length === 0 ? files.filter((file) => !loaded.includes(file)) : [];
  for (const file of missing) console.log(`FAILED  ${file} was not run`);
  return { ...report, numFailedTests: report.numFailedTests + missing.length };
}

/** Returns a function that prints the times of the files. `.ci/run` collects those of all stages itself. */
function measureFiles() {
  if (process.env['TEST_TIMES_FILE'] !== undefined) return () => undefined;
  const file = join(repositoryRoot, '.cache/test-times.jsonl');
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, '');
  process.env['TEST_TIMES_FILE'] = file;
  return () => void process.stdout.write(formatFileTimes(readFileSync(file, 'utf8')));
}

async function main() {
  const args = process.argv.slice(2);
  const strict = args.includes('--ci') || process.env['CI'] === 'true';
  const stage = args.find((arg) => arg.startsWith('--stage'))?.replace(/^--stage=?/, '');
  const filters = args.filter((arg) => !/^--(?:ci$|all$|slow$|stage)/.test(arg));
  const fileFilters = parseCLI(['vitest', 'run', ...filters]).filter;
  const isAll = args.includes('--all');
  const isSlow = args.includes('--slow') || (stage !== undefined && !isAll);
  const isQuick = !isSlow && !isAll && fileFilters.length === 0;
  const omittedTags = [
    ...unsupportedTags,
    ...(isQuick || isSlow ? ['exhaustive'] : []),
    ...(isQuick ? ['slow'] : []),
  ];
  const kind = isSlow ? 'the slow tests' : 'all tests, including the exhaustive ones,';
  const matching = fileFilters.length === 0 ? 'all files' : `the files that match ${fileFilters.join(', ')}`;
  console.log(
    isQuick
      ? 'Running the quick tests. Only failures and the summary are printed.'
      : `Running ${kind} of ${stage === undefined ? matching : `the stage ${stage}`}.`,
  );
  const printTimes = strict || isSlow ? measureFiles() : null;
  const part = isSlow ? 'slow' : 'all';
  const env = { TEST_SAMPLE: 'false', TEST_PART: part };
  const run = { options: ['--reporter=default'], filters, omittedTags, env };
  const runSelected = () => (stage === undefined ? runTests(run) : runStage(stage, run));
  const first = isQuick ? await runQuickTests(filters, omittedTags) : await runSelected();
  const changed = isQuick && !strict ? await runTestsOfChanges(filters) : null;
  const report = changed === null ? first : mergeReports(first, changed);
  const tests = summarizeReport(
    report,
    (file, tags) =>
      omittedTags.find((tag) => tags.includes(tag)) ??
      (isInPart(part, fromRoot(file), tags) ? undefined : 'quick'),
  );
  const skipped = tests.skipped.reduce((sum, file) => sum + file.tests.length, 0);
  printTimes?.();
  const { TEST_FAILURES_FILE: failuresFile } = process.env;
  if (failuresFile !== undefined) appendFileSync(failuresFile, formatFailures(report));
  printSkipped(tests.skipped);
  const electron = findElectron(hostContext(repositoryRoot));
  for (const [tag, count] of Object.entries(tests.omitted)) console.log(`NOT RUN ${count} ${omissions[tag]}`);
  if (isQuick)
    console.log('`npm run check` checks the source, and `npm test -- --slow` runs the other test files.');
  else if (electron.kind === 'missing' && (stage ?? 'electron') === 'electron')
    console.log(`NOT RUN the Electron tests: ${electron.why}`);
  if (strict && skipped > 0) console.log(`FAILED  ${skipped} tests were skipped, which is not allowed in CI`);
  const failed = tests.failed + (strict && skipped > 0 ? 1 : 0);
  console.log(formatSummary({ passed: tests.passed, failed, skipped }));
  process.exitCode = failed === 0 ? 0 : 1;
}

await main();
