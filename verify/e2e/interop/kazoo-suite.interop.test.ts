/** Every test in kazoo's suite that passes against Apache ZooKeeper must pass against Muster. */
import { describe, expect, it } from 'vitest';
import { findApache } from '#client/testing/apache.ts';
import { compareResponses, type Responses } from '../testing/compare.ts';
import {
  type ComparisonEnsemble,
  startApacheForComparison,
  startMusterForComparison,
} from '../testing/comparison-ensemble.ts';
import { kazooDifferences } from '../testing/differences.ts';
import { findKazooSuite, runKazooSuite } from '../testing/kazoo-suite.ts';

const suite = findKazooSuite();
const apache = findApache();
const missing = suite.ok ? (apache.ok ? null : apache.error) : suite.error;
const title = missing === null ? 'kazoo test suite' : `kazoo test suite: skipped, ${missing}`;
const suiteTimeoutMs = 1_200_000;
const passedMin = 450;

/** Returns outcomes by test name and prints the traceback of each unexpected failure. */
async function collectOutcomes(ensemble: ComparisonEnsemble): Promise<Responses> {
  try {
    const reports = await runKazooSuite(ensemble);
    const outcomes = [...reports].map(([test, { outcome, why }]) => {
      const isExpected =
        outcome !== 'failed' || kazooDifferences.some(({ pattern: where }) => where.test(test));
      if (!isExpected) console.log(`${test} failed:\n${why}`);
      return [test, outcome] as const;
    });
    return new Map(outcomes);
  } finally {
    await ensemble.close();
  }
}

describe.skipIf(missing !== null)(title, () => {
  it('has the same outcomes as with ZooKeeper', {
    tags: ['exhaustive'],
    timeout: suiteTimeoutMs,
  }, async () => {
    const muster = await startMusterForComparison();
    const apache = await startApacheForComparison();
    const [expected, actual] = await Promise.all([collectOutcomes(apache), collectOutcomes(muster)]);
    const passed = (responses: Responses) =>
      [...responses.values()].filter((outcome) => outcome === 'passed').length;
    console.log(
      `${passed(expected)} of ${expected.size} tests pass with ZooKeeper, ${passed(actual)} with Muster`,
    );
    expect(passed(expected)).toBeGreaterThan(passedMin);
    expect(compareResponses({ expected, actual }, kazooDifferences)).toEqual({ unexplained: [], stale: [] });
  });
});
