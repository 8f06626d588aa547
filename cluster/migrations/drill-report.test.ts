import { expect, it } from 'vitest';
import { drillReport } from '#api/drills/drill-report.ts';
import { summarizeDrillRun } from '#drills/history/past-run.ts';
import { renderHtmlReport } from '#drills/report/html-report.ts';
import { renderMarkdownReport } from '#drills/report/markdown-report.ts';
import { scoreRows } from '#drills/report/score-rows.ts';
import { evaluateRun } from '#drills/scoring/evaluate-run.ts';
import { recordWith } from '#drills/testing/sample.ts';
import { drillReportKind } from './drill-report.ts';
import { migrate } from './migrate.ts';

const {
  lanes: _lanes,
  skippedPrecautions: _skipped,
  firstSymptomMs: _first,
  ...earlier
} = evaluateRun(recordWith());

function open(changes: object) {
  const migrated = migrate(drillReportKind, { ...earlier, format: 2, ...changes });
  return drillReport.parse(migrated.ok && migrated.value);
}

it('accounts for the total of a capped score of the first formula', () => {
  const { formula: _, ...score } = {
    ...earlier.score,
    total: 34,
    cappedBy: 'Writes were lost.',
    unsafePoints: 6,
  };
  const { deductions, fullMarks } = scoreRows(open({ score }));
  expect([...deductions, ...fullMarks].reduce((sum, { points }) => sum + points, 0)).toBe(34);
  expect(deductions.at(-1)?.why).toMatchObject({ en: expect.stringContaining('Writes were lost.') });
});

it.each([
  [1, 5_000],
  [2, 9_000],
])('measures the recovery of formula %i as that formula did', (formula, recoverMs) => {
  const moments = { ...earlier.moments, alarmedMs: 1_000, breachedMs: 5_000, recoveredMs: 10_000 };
  expect(summarizeDrillRun(open({ moments, score: { ...earlier.score, formula } }))).toMatchObject({
    recoverMs,
  });
});

it('keeps the score and the formula of a report that has no precautions', () => {
  const report = open({ score: { ...earlier.score, formula: 2, total: 97 } });
  expect(renderMarkdownReport(report, [], 'en')).toContain('97 / 100**, scored with the earlier formula');
});

it('draws the writes of a report without lanes from its probes', () => {
  expect(renderHtmlReport(open({}), [], 'en')).toMatch(/<li>Writes: .*Acknowledged/);
});
