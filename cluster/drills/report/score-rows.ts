/** The rows of a score, divided into those that cost points and those with full marks. */
import type { DrillReport, ScorePart } from '#api/drills/drill-report.ts';
import type { ReportLabels } from './labels.ts';

export type ScoreRow = ScorePart['reasons'][number] & Pick<ScorePart, 'part'>;

export function scoreRows(
  report: DrillReport,
): Readonly<Record<'deductions' | 'fullMarks', readonly ScoreRow[]>> {
  const rows = report.score.parts.flatMap(({ part, reasons }) =>
    reasons.map((reason) => ({ ...reason, part })),
  );
  return {
    deductions: rows.filter(({ points, of }) => points < of),
    fullMarks: rows.filter(({ points, of }) => points >= of),
  };
}

/** To a tenth of a point. */
export function lostPoints({ points, of }: ScoreRow): number {
  return Math.round(10 * (of - points)) / 10;
}

/** A deduction as a negative number, and full marks as `5 / 5`. */
export function formatPoints(row: ScoreRow): string {
  return row.points < row.of ? `-${lostPoints(row)}` : `${row.points} / ${row.of}`;
}

/** The parts that add up to the total, on one line. Penalties have no maximum. */
export function partsText({ score }: DrillReport, labels: ReportLabels): string {
  return score.parts
    .map(({ part, points, of }) => `${labels[part]} ${points}${of === 0 ? '' : `/${of}`}`)
    .join(', ');
}
