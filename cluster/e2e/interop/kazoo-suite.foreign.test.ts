/** kazoo's own test suite, at Apache ZooKeeper and here: what passes there passes here. */
import { describe, expect, it } from 'vitest';
import { findApache } from '../../client/testing/apache.ts';
import { type Answers, compareAnswers } from '../testing/compare.ts';
import { kazooDifferences } from '../testing/differences.ts';
import { type JudgedEnsemble, startJudgedApache, startJudgedMuster } from '../testing/judged-ensemble.ts';
import { findKazooSuite, runKazooSuite } from '../testing/kazoo-suite.ts';

const suite = findKazooSuite();
const apache = findApache();
const missing = suite.ok ? (apache.ok ? null : apache.error) : suite.error;
const title = missing === null ? "kazoo's own tests" : `kazoo's own tests: skipped, ${missing}`;
const suiteTimeoutMs = 1_200_000;
const passedMin = 450;

/** Outcomes by test; behind a failure that nobody expects stands its traceback. */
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
  it('pass as they do at ZooKeeper', { timeout: suiteTimeoutMs }, async () => {
    const muster = await startJudgedMuster();
    const apache = await startJudgedApache();
    const [theirs, ours] = await Promise.all([judge(apache), judge(muster)]);
    const passed = (answers: Answers) =>
      [...answers.values()].filter((outcome) => outcome === 'passed').length;
    console.log(`${passed(theirs)} of ${theirs.size} tests pass at ZooKeeper, ${passed(ours)} here`);
    expect(passed(theirs)).toBeGreaterThan(passedMin);
    expect(compareAnswers({ theirs, ours }, kazooDifferences)).toEqual({ unexplained: [], stale: [] });
  });
});
