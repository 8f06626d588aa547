import { expect, it } from 'vitest';
import { evaluateRun } from '#drills/scoring/evaluate-run.ts';
import { recordWith, sampleDrill } from '#drills/testing/sample.ts';
import type { JobKind } from './jobs.ts';
import type { JobResult } from './run-jobs.ts';
import { findOrderViolations } from './score-order.ts';

const sample = evaluateRun(recordWith());

function result(kind: JobKind, total: number, unsafePoints = 0): JobResult {
  const report = { ...sample, score: { ...sample.score, total, unsafePoints } };
  return { job: { kind, drill: sampleDrill, operator: kind }, report, deviations: [], tookMs: 0 };
}

it('accepts a harmful run that ties with an idle one, and an incomplete run above it', () => {
  const ranked = [result('reference', 100), result('slow', 91), result('idle', 10)];
  expect(findOrderViolations([...ranked, result('wrong', 10, 6), result('wrong', 50)])).toEqual([]);
});

it('reports a harmful run above an idle one, and a slow run above the reference', () => {
  const results = [result('reference', 90), result('slow', 91), result('idle', 10), result('wrong', 11, 6)];
  expect(findOrderViolations(results)).toEqual([
    `${sampleDrill.id}: slow scored 91, but reference scored 90.`,
    `${sampleDrill.id}: harmful scored 11, but idle scored 10.`,
  ]);
});
