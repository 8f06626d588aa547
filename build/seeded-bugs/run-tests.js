// Runs test files of `npm test`, with a seeded bug or without, until a test fails.
import { execFile } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { repositoryRoot } from '../make.js';

const timeoutMs = 10 * 60_000;
const vitest = join(repositoryRoot, 'node_modules/vitest/vitest.mjs');
const options = [
  '--project=unit',
  '--project=dom',
  '--tagsFilter=!exhaustive && !slow',
  '--maxWorkers=1',
  '--bail=1',
];

/**
 * A file that does not load is a `failure` of the run, so that an edit with a syntax error does not count as caught.
 * @param {Pick<import('./mutation.js').GuardBug, 'edits' | 'tests'>} bug
 * @returns {Promise<import('./hunt.js').Hunt>}
 */
export async function runTests({ edits, tests }) {
  const started = performance.now();
  const folder = mkdtempSync(join(tmpdir(), 'muster-seeded-bug-'));
  const reportFile = join(folder, 'report.json');
  const args = [vitest, 'run', ...options, '--reporter=json', `--outputFile=${reportFile}`, ...tests];
  const env = {
    ...process.env,
    SEEDED_EDITS: JSON.stringify(edits),
    TEST_SEED: '1',
    TEST_SAMPLE: 'true',
    TEST_PART: 'all',
  };
  try {
    /** @type {Error | null} */
    const error = await new Promise((resolve) => {
      execFile(process.execPath, args, { cwd: repositoryRoot, env, timeout: timeoutMs }, resolve);
    });
    const seconds = (performance.now() - started) / 1000;
    /** @type {import('../test-report.js').Report['testResults']} */
    const files = existsSync(reportFile) ? JSON.parse(readFileSync(reportFile, 'utf8')).testResults : [];
    const failed = files.flatMap((file) => file.assertionResults).find(({ status }) => status === 'failed');
    if (failed !== undefined)
      return { caught: { seed: 1, checker: 'npm test', message: failed.fullName }, seconds, failure: null };
    const failure = files.find(({ message }) => message)?.message ?? error?.message ?? null;
    return { caught: null, seconds, failure };
  } finally {
    rmSync(folder, { recursive: true });
  }
}
