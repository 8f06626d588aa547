import { join } from 'node:path';
import { assert, expect, it } from 'vitest';
import { drillOnEngine } from '#drills/engines.ts';
import { describeCondition } from '#drills/run/describe-condition.ts';
import { planRun } from '#drills/run/plan.ts';
import { describeReference } from '#drills/run/record.ts';
import { evaluateRun } from '#drills/scoring/evaluate-run.ts';
import { Catalogue } from '#drills/service/catalogue.ts';
import { observationWith, recordWith, sampleDrill } from '#drills/testing/sample.ts';
import { variantsOf } from '#drills/variation.ts';
import { findDebriefProblems, rawIdentifiers } from './check-debrief.ts';

it('finds early evidence, a raw identifier and a par beyond the limit', () => {
  const report = evaluateRun(recordWith());
  expect(findDebriefProblems(sampleDrill, report)).toEqual([]);
  const drill = {
    ...sampleDrill,
    limit: '15s',
    evidence: [{ text: 'It fails.', log: { member: '1', contains: 'EOF' } }],
  };
  expect(
    findDebriefProblems(drill, {
      ...report,
      injected: [{ atMs: 8_600, what: 'serverFile.moveAside 1', members: [1], decoy: false }],
      evidence: [{ text: 'It fails.', source: 'log', atMs: 2_300, excerpt: '[1] EOF' }],
    }),
  ).toEqual([
    'Evidence is dated before its cause: It fails.',
    'The debrief shows the identifier serverFile.moveAside.',
    'Par is not below the time limit.',
  ]);
});

it('describes every reference solution and expected finding in words, although no script has run', {
  tags: ['slow'],
  timeout: 120_000,
}, () => {
  const catalogue = new Catalogue({
    builtIn: join(import.meta.dirname, '../../cluster/drills/catalogue'),
    own: join(import.meta.dirname, 'missing'),
  });
  const drills = catalogue
    .read()
    .drills.flatMap(({ drill }) => drill.engines.map((engine) => drillOnEngine(drill, engine)));
  const found = drills
    .flatMap((drill) => [drill, ...variantsOf(drill)])
    .flatMap((drill) => {
      const plan = planRun({
        run: 'r',
        drill,
        seed: '1',
        operator: 'person',
        autopilot: false,
        holdMs: null,
      });
      assert(plan.ok);
      const variables = new Map<string, unknown>(
        Object.keys(drill.roles).map((name, index) => [name, index + 1]),
      );
      // The preparation saves this result in every run.
      variables.set('backup', { name: 'nightly' });
      const steps = describeReference({ plan: plan.value, variables }, observationWith());
      const findings = drill.success.filter(({ probe }) => probe === 'findings').map(describeCondition);
      return rawIdentifiers(JSON.stringify([...steps, ...findings.map(String)])).map(
        (name) => `${drill.id}: ${name}`,
      );
    });
  expect(drills).not.toEqual([]);
  expect(found).toEqual([]);
});
