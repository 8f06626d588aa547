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
 * @property {readonly TestResult[]} assertionResults
 *
 * @typedef {object} TestResult
 * @property {string} status
 * @property {string} fullName
 * @property {readonly string[]} [tags]
 * @property {readonly string[] | null} [failureMessages]
 *
 * @typedef {object} TestSummary
 * @property {number} passed
 * @property {number} failed tests, and files that did not load
 * @property {Readonly<Record<string, number>>} omitted the number of tests that the run did not select, by reason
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

/**
 * @param {Report} report
 * @param {(file: string, tags: readonly string[]) => string | undefined} omissionOf why the run did not select a test
 * @returns {TestSummary}
 */
export function summarizeReport(report, omissionOf) {
  /** @type {Record<string, number>} */
  const omitted = {};
  const skipped = report.testResults.flatMap(({ name: file, assertionResults }) => {
    const tests = [];
    for (const { tags = [], fullName } of assertionResults.filter((test) => !hasRun(test))) {
      const omission = omissionOf(file, tags);
      if (omission === undefined) tests.push(fullName.trim());
      else omitted[omission] = (omitted[omission] ?? 0) + 1;
    }
    return tests.length === 0 ? [] : [{ file, tests }];
  });
  const failedFiles = report.testResults.filter(
    ({ status, assertionResults }) =>
      status === 'failed' && !assertionResults.some((test) => test.status === 'failed'),
  );
  return {
    passed: report.numPassedTests,
    failed: report.numFailedTests + failedFiles.length,
    skipped,
    omitted,
  };
}

const failureLinesMax = 12;
const failureLineLengthMax = 300;

/** Names each failure with the start of its message, for the end of a long log. @param {Report} report */
export function formatFailures({ testResults }) {
  const describe = (/** @type {string} */ title, /** @type {string} */ message) => {
    const lines = message
      .split('\n')
      .filter((line) => line.trim() !== '' && !line.includes('/node_modules/'));
    const shown = lines.slice(0, failureLinesMax).map((line) => `  ${line.slice(0, failureLineLengthMax)}\n`);
    return `FAILED ${title}\n${shown.join('')}`;
  };
  return testResults
    .filter(({ status }) => status === 'failed')
    .flatMap(({ name, message = '', assertionResults }) => {
      const tests = assertionResults.filter(({ status }) => status === 'failed');
      return tests.length === 0
        ? describe(name, message)
        : tests.map((test) => describe(`${name} > ${test.fullName.trim()}`, test.failureMessages?.[0] ?? ''));
    })
    .join('');
}

/** @param {{ passed: number, failed: number, skipped: number }} counts */
export function formatSummary({ passed, failed, skipped }) {
  const line = `${passed} passed, ${failed} failed`;
  return skipped > 0 ? `${line}, ${skipped} skipped` : line;
}
