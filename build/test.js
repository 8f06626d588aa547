// `npm test`: source checks and the quick tests. `--slow` runs the slow tests instead, and `--all` runs both with
// the tests tagged `exhaustive`. Other arguments select among all tests: `npm test -- cluster/engine/raft`. With
// CI=true or --ci a skipped test fails the run.
import { spawn } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { findElectron, hostContext } from './electron-binary.js';
import { repositoryRoot } from './make.js';
import { formatSummary, summarizeReport } from './test-report.js';

const stepTimeoutMs = 10 * 60_000;
const testsTimeoutMs = 180 * 60_000;
/** Why a run leaves out the tests with a tag. @type {Readonly<Record<string, string>>} */
const omissions = {
  posix: 'tests that need a POSIX system.',
  linux: 'tests that need Linux.',
  exhaustive: 'exhaustive tests: `npm run test:all` runs them.',
};
const unsupportedTags = [
  ...(process.platform === 'win32' ? ['posix'] : []),
  ...(process.platform === 'linux' ? [] : ['linux']),
];
const quickProjects = ['unit', 'dom', 'smoke'];
const slowProjects = ['process', 'interop', 'browser'];
const reportFile = join(repositoryRoot, '.cache/test-report.json');
const bin = (/** @type {string} */ path) => join(repositoryRoot, 'node_modules', path);

const steps = [
  {
    name: 'types',
    args: [bin('typescript/bin/tsc'), '--build', 'tsconfig.json', '--checkers', '1', '--builders', '1'],
    // With Go's default settings, the compiler spends 40 % of its CPU time collecting garbage.
    env: { GOGC: '800', GOMEMLIMIT: '3GiB' },
  },
  {
    name: 'format and lint',
    args: [bin('@biomejs/biome/bin/biome'), 'check', '--error-on-warnings', '--max-diagnostics=100', '.'],
  },
  { name: 'layers', args: ['build/check-layers.js'] },
  { name: 'dead code', args: [bin('knip/bin/knip.js'), '-c', 'build/knip.json', '--no-progress'] },
];

/**
 * Runs a Node program and kills it on timeout.
 * @param {readonly string[]} args
 * @param {{ timeoutMs: number, output: 'inherit' | 'capture', env?: NodeJS.ProcessEnv | undefined }} options
 * @returns {Promise<{ readonly code: number, readonly text: string }>}
 */
function runNode(args, { timeoutMs, output, env }) {
  return new Promise((resolve, reject) => {
    const child = spawn(process.execPath, args, {
      cwd: repositoryRoot,
      env: { ...process.env, ...env },
      stdio: output === 'inherit' ? 'inherit' : ['ignore', 'pipe', 'pipe'],
      timeout: timeoutMs,
    });
    let text = '';
    for (const stream of [child.stdout, child.stderr])
      stream?.setEncoding('utf8').on('data', (chunk) => {
        text += chunk;
      });
    child.once('error', reject);
    child.once('close', (code, signal) => {
      const signalNote = signal === null ? '' : `\nkilled by ${signal} (timeout: ${timeoutMs / 1000} s)`;
      resolve({ code: code ?? 1, text: text + signalNote });
    });
  });
}

/** @typedef {{ readonly name: string, readonly code: number, readonly text: string, readonly ms: number }} Check */

/**
 * Runs the source checks one at a time. They run beside the tests and use the CPU time that those leave idle.
 * @returns {Promise<Check[]>}
 */
async function checkSource() {
  const checks = [];
  for (const { name, args, env } of steps) {
    const started = performance.now();
    const result = await runNode(args, { timeoutMs: stepTimeoutMs, output: 'capture', env });
    checks.push({ name, ...result, ms: performance.now() - started });
  }
  return checks;
}

/** @param {readonly Check[]} checks */
function printChecks(checks) {
  for (const { name, code, text, ms } of checks) {
    console.log(`${code === 0 ? 'passed' : 'FAILED'}  ${name} (${(ms / 1000).toFixed(1)} s)`);
    if (code !== 0) console.log(text.trimEnd());
  }
}

/**
 * @param {readonly string[]} selection @param {readonly string[]} omittedTags
 * @returns {Promise<import('./test-report.js').TestSummary>}
 */
async function runTests(selection, omittedTags) {
  const filters = [...omittedTags.map((tag) => `--tagsFilter=!${tag}`), ...selection];
  mkdirSync(dirname(reportFile), { recursive: true });
  rmSync(reportFile, { force: true });
  const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${reportFile}`];
  const { code, text } = await runNode([bin('vitest/vitest.mjs'), 'run', ...reporters, ...filters], {
    timeoutMs: testsTimeoutMs,
    output: 'inherit',
  });
  if (!existsSync(reportFile)) {
    console.log(`FAILED  Vitest exited without a report${text}`);
    return { passed: 0, failed: 1, skipped: [], omitted: {} };
  }
  const result = summarizeReport(JSON.parse(readFileSync(reportFile, 'utf8')), { omittedTags });
  // An unhandled error outside any test also fails the run.
  return code !== 0 && result.failed === 0 ? { ...result, failed: 1 } : result;
}

/** @param {import('./test-report.js').TestSummary['skipped']} skipped */
function printSkipped(skipped) {
  for (const { file, tests } of skipped) {
    console.log(`SKIPPED ${relative(repositoryRoot, file)}`);
    for (const test of tests) console.log(`          ${test}`);
  }
}

async function main() {
  const args = process.argv.slice(2);
  const strict = args.includes('--ci') || process.env['CI'] === 'true';
  const filters = args.filter((arg) => !['--ci', '--all', '--slow'].includes(arg));
  const isQuick = args.every((arg) => arg === '--ci');
  const isSlow = args.includes('--slow');
  const projects = isQuick ? quickProjects : isSlow ? slowProjects : [];
  const [checks, tests] = await Promise.all([
    isSlow ? [] : checkSource(),
    runTests(
      [...projects.map((name) => `--project=${name}`), ...filters],
      [...unsupportedTags, ...(isQuick || isSlow ? ['exhaustive'] : [])],
    ),
  ]);
  printChecks(checks);
  const passedChecks = checks.filter(({ code }) => code === 0).length;
  const skipped = tests.skipped.reduce((sum, file) => sum + file.tests.length, 0);
  printSkipped(tests.skipped);
  const electron = findElectron(hostContext(repositoryRoot));
  for (const [tag, count] of Object.entries(tests.omitted)) console.log(`NOT RUN ${count} ${omissions[tag]}`);
  if (isQuick)
    console.log('`npm run test:all` adds the slow process, client, package, browser and Electron tests.');
  else if (electron.kind === 'missing') console.log(`NOT RUN the Electron tests: ${electron.why}`);
  if (strict && skipped > 0) console.log(`FAILED  ${skipped} tests were skipped, which is not allowed in CI`);
  const failed = checks.length - passedChecks + tests.failed + (strict && skipped > 0 ? 1 : 0);
  console.log(formatSummary({ passed: passedChecks + tests.passed, failed, skipped }));
  process.exitCode = failed === 0 ? 0 : 1;
}

await main();
