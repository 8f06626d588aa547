import { expect, it } from 'vitest';
import { textIn } from '#api/drills/drills.ts';
import type { Drill } from '../drill-file.ts';
import { renderMarkdownReport } from '../report/markdown-report.ts';
import { evaluateRun } from '../scoring/evaluate-run.ts';
import { RunHarness } from '../testing/run-harness.ts';
import { recordWith, sampleDrill } from '../testing/sample.ts';

const diagnosis: Drill['diagnosis'] = {
  ...sampleDrill.diagnosis,
  answer: { members: ['1'], cause: 'plannedMaintenance', settings: [] },
};
const planned = {
  drill: { ...sampleDrill, diagnosis },
  requiresDiagnosis: false,
  diagnoses: [],
  declaredAtMs: [],
};

it.each([{}, { unassisted: true }, { surprise: true }])(
  'asks for no declaration and no cause in mode %j',
  (mode) => {
    const harness = new RunHarness({ diagnosis }, 'person', mode);
    harness.run.step({ kind: 'declared', nowMs: 0 });
    const view = harness.view();
    expect(view).toMatchObject({ isPlannedWork: true, needsDiagnosis: false, briefing: 'Watch.' });
    expect(textIn(view.question, 'en')).toContain('no incident to declare');
    expect(harness.run.operator.declaredAtMs).toEqual([]);
  },
);

it('gives the same score with and without an incorrect diagnosis', () => {
  const guess = {
    atMs: 25_000,
    diagnosis: { members: [], cause: 'overload' as const },
    right: false,
    partly: false,
  };
  const { score } = evaluateRun(recordWith(planned));
  expect(score.parts.find(({ part }) => part === 'detection')?.points).toBe(15);
  expect(evaluateRun(recordWith({ ...planned, diagnoses: [guess] })).score).toEqual(score);
});

it.each([{}, { recoveredAtMs: null, ending: { kind: 'notRecovered', why: 'Gave up.' } } as const])(
  'does not miss a declaration or a diagnosis in the debrief of %j',
  (changes) => {
    const text = renderMarkdownReport(evaluateRun(recordWith({ ...planned, ...changes })), [], 'en');
    expect(text).not.toMatch(/detected|declared|diagnosed|correct diagnosis/i);
  },
);
