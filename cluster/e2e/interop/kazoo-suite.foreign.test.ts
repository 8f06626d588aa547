/** Every test in kazoo's suite that passes against Apache ZooKeeper must pass against Muster. */
import { describe, expect, it } from 'vitest';
import { findApache } from '../../client/testing/apache.ts';
import { type Answers, compareAnswers } from '../testing/compare.ts';
import { kazooDifferences } from '../testing/differences.ts';
import { type JudgedEnsemble, startJudgedApache, startJudgedMuster } from '../testing/judged-ensemble.ts';
import { findKazooSuite, runKazooSuite } from '../testing/kazoo-suite.ts';

const suite = findKazooSuite();
const apache = findApache();
const missing = suite.ok ? (apache.ok ? null : apache.error) : suite.error;
const title = missing === null ? "kazoo test suite" : `kazoo test suite: skipped, ${missing}`;
const suiteTimeoutMs = 1_200_000;
const passedMin = 450;

/** Returns outcomes by test name and prints the traceback of each unexpected failure. */
async function judge(ensemble: JudgedEnsemble): Promise<Answers> {
  try {
    const reports = await runKazooSuite(ensemble);
    const outcomes = [...reports].map(([test, { outcome, why }]) => {
      const isExpected = outcome !== 'failed' || kazooDifferences.some(({ where }) => where.test(test));
      if (!isExpected) console.log(`${test} failed:\n${why}`);
      return [test, outcome] as const;
    });
    return new Map(outcomes);
  } finally {
    await ensemble.close();
  }
}

describe.skipIf(missing !== null)(title, () => {
  it('has the same outcomes as with ZooKeeper', { timeout: suiteTimeoutMs }, async () => {
    const muster = await startJudgedMuster();
    const apache = await startJudgedApache();
    const [theirs, ours] = await Promise.all([judge(apache), judge(muster)]);
    const passed = (answers: Answers) =>
      [...answers.values()].filter((outcome) => outcome === 'passed').length;
    console.log(`${passed(theirs)} of ${theirs.size} tests pass with ZooKeeper, ${passed(ours)} with Muster`);
    expect(passed(theirs)).toBeGreaterThan(passedMin);
    expect(compareAnswers({ theirs, ours }, kazooDifferences)).toEqual({ unexplained: [], stale: [] });
  });
});
