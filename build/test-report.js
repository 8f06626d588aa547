// Summarizes Vitest's JSON report.

/**
 * @typedef {object} Report the part of Vitest's JSON report that is read here
 * @property {number} numPassedTests
 * @property {number} numFailedTests
 * @property {readonly TestFile[]} testResults
 *
 * @typedef {object} TestFile
 * @property {string} name
 * @property {string} status
 * @property {string} [message] why the file did not load
 * @property {readonly { readonly status: string, readonly fullName: string, readonly tags?: readonly string[], readonly meta?: { readonly isQuick?: boolean } }[]} assertionResults
 *
 * @typedef {object} TestSummary
 * @property {number} passed
 * @property {number} failed tests, and files that did not load
 * @property {Readonly<Record<string, number>>} omitted the number of tests that the run did not select, by tag
 * @property {readonly { readonly file: string, readonly tests: readonly string[] }[]} skipped
 */

/** @param {{ status: string }} test */
const hasRun = ({ status }) => status === 'passed' || status === 'failed';

/** A second run adds the tests that the first has left out. @param {Report} first @param {Report} second @returns {Report} */
export function mergeReports(first, second) {
  const testsOf = (/** @type {Report} */ { testResults }, /** @type {string} */ file) =>
    testResults.find(({ name }) => name === file)?.assertionResults ?? [];
  const without = (/** @type {Report} */ report, /** @type {Report} */ other) =>
    report.testResults.map((file) => {
      const isReplaced = (/** @type {{ fullName: string, status: string }} */ test) =>
        testsOf(other, file.name).some(
          (it) => it.fullName === test.fullName && (hasRun(it) || report === second),
        );
      return {
        ...file,
        assertionResults: file.assertionResults.filter((it) => hasRun(it) || !isReplaced(it)),
      };
    });
  return {
    numPassedTests: first.numPassedTests + second.numPassedTests,
    numFailedTests: first.numFailedTests + second.numFailedTests,
    testResults: [...without(first, second), ...without(second, first)],
  };
}

/** @param {Report} report @param {{ omittedTags: readonly string[] }} run @returns {TestSummary} */
export function summarizeReport(report, { omittedTags }) {
  const omittedTagOf = (/** @type {TestFile['assertionResults'][number]} */ { tags = [], meta }) =>
    meta?.isQuick ? 'quick' : omittedTags.find((tag) => tags.includes(tag));
  /** @type {Record<string, number>} */
  const omitted = {};
  for (const test of report.testResults.flatMap(({ assertionResults }) => assertionResults)) {
    const tag = omittedTagOf(test);
    if (tag !== undefined && !hasRun(test)) omitted[tag] = (omitted[tag] ?? 0) + 1;
  }
  const failedFiles = report.testResults.filter(
    ({ status, assertionResults }) =>
      status === 'failed' && !assertionResults.some((test) => test.status === 'failed'),
  );
  const skipped = report.testResults
    .map(({ name, assertionResults }) => ({
      file: name,
      tests: assertionResults
        .filter((test) => !hasRun(test) && omittedTagOf(test) === undefined)
        .map(({ fullName }) => fullName.trim()),
    }))
    .filter(({ tests }) => tests.length > 0);
  return {
    passed: report.numPassedTests,
    failed: report.numFailedTests + failedFiles.length,
    skipped,
    omitted,
  };
}

/** @param {{ passed: number, failed: number, skipped: number }} counts */
export function formatSummary({ passed, failed, skipped }) {
  const line = `${passed} passed, ${failed} failed`;
  return skipped > 0 ? `${line}, ${skipped} skipped` : line;
}
