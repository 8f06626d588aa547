import { describe, expect, it } from 'vitest';
import { formatFailures, formatSummary, mergeReports, summarizeReport } from './test-report.js';

const file = (name: string, status: string, ...tests: readonly string[]) => ({
  name,
  status,
  assertionResults: tests.map((test) => ({ status: test, fullName: `${name} ${test}` })),
});

const without =
  (...omitted: readonly string[]) =>
  (_file: string, tags: readonly string[]) =>
    omitted.find((tag) => tags.includes(tag));
const everything = without();

describe('test report summary', () => {
  it('counts tests and lists the skipped ones', () => {
    const testResults = [
      file('a', 'passed', 'passed', 'skipped'),
      file('b', 'failed', 'failed', 'passed'),
      file('c', 'passed', 'pending', 'todo'),
    ];
    expect(summarizeReport({ numPassedTests: 2, numFailedTests: 1, testResults }, everything)).toEqual({
      passed: 2,
      failed: 1,
      omitted: {},
      skipped: [
        { file: 'a', tests: ['a skipped'] },
        { file: 'c', tests: ['c pending', 'c todo'] },
      ],
    });
  });

  it('counts a file that did not load as a failure', () => {
    const testResults = [file('broken', 'failed'), file('fine', 'passed', 'passed')];
    expect(summarizeReport({ numPassedTests: 1, numFailedTests: 0, testResults }, everything)).toEqual({
      passed: 1,
      failed: 1,
      omitted: {},
      skipped: [],
    });
  });

  it('counts an exhaustive test as skipped only if the run selected it', () => {
    const assertionResults = [{ status: 'skipped', fullName: 'matrix', tags: ['exhaustive'] }];
    const report = {
      numPassedTests: 0,
      numFailedTests: 0,
      testResults: [{ name: 'a', status: 'passed', assertionResults }],
    };
    expect(summarizeReport(report, without('posix', 'exhaustive'))).toMatchObject({
      omitted: { exhaustive: 1 },
      skipped: [],
    });
    expect(summarizeReport(report, everything)).toMatchObject({
      omitted: {},
      skipped: [{ file: 'a', tests: ['matrix'] }],
    });
  });

  it('names each failed test and each file that did not load, with the message', () => {
    const failureMessages = [
      'AssertionError: 1 is not 2\n    at a.ts:3\n    at /x/node_modules/vitest/run.js:9',
    ];
    const testResults = [
      {
        name: 'a',
        status: 'failed',
        assertionResults: [{ status: 'failed', fullName: 'adds', failureMessages }],
      },
      { ...file('broken', 'failed'), message: 'Cannot find module' },
      file('fine', 'passed', 'passed'),
    ];
    expect(formatFailures({ numPassedTests: 1, numFailedTests: 1, testResults })).toBe(
      'FAILED a > adds\n  AssertionError: 1 is not 2\n      at a.ts:3\nFAILED broken\n  Cannot find module\n',
    );
  });

  it('omits a skip count of zero from the summary line', () => {
    expect(formatSummary({ passed: 12, failed: 0, skipped: 0 })).toBe('12 passed, 0 failed');
    expect(formatSummary({ passed: 12, failed: 1, skipped: 3 })).toBe('12 passed, 1 failed, 3 skipped');
  });
});

it('counts a test as omitted only if neither of two runs has run it', () => {
  const run = (slow: string, quick: string) => ({
    numPassedTests: 1,
    numFailedTests: 0,
    testResults: [
      {
        name: 'a.test.ts',
        status: 'passed',
        assertionResults: [
          { fullName: 'slow', status: slow, tags: ['slow'] },
          { fullName: 'quick', status: quick },
          { fullName: 'further', status: 'skipped', tags: ['exhaustive'] },
        ],
      },
    ],
  });
  const merged = mergeReports(run('skipped', 'passed'), run('passed', 'skipped'));
  expect(summarizeReport(merged, without('slow', 'exhaustive'))).toEqual({
    passed: 2,
    failed: 0,
    skipped: [],
    omitted: { exhaustive: 1 },
  });
});
