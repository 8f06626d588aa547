/** Sparkline of recent scores, with a dot on the latest. */
import { isPracticeRun, type PastRun } from '#api/drills/drill-report.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';

const width = 200;
const height = 40;
const margin = 5;
const shownMax = 20;

/** Takes the runs of one drill in one mode, newest first. Returns the comparable scores, oldest first. */
export function trendScores(runs: readonly PastRun[]): readonly number[] {
  const practice = runs.filter(isPracticeRun);
  return practice
    .filter(({ formula }) => formula === practice[0]?.formula)
    .map(({ total }) => total)
    .reverse();
}

export function ScoreTrend({ totals }: { readonly totals: readonly number[] }) {
  const t = useTranslate();
  const recent = totals.slice(-shownMax);
  const points = recent.map((total, index) => ({
    total,
    x: margin + ((width - 2 * margin) * index) / Math.max(1, recent.length - 1),
    y: margin + ((height - 2 * margin) * (100 - total)) / 100,
  }));
  const newest = points.at(-1);
  return (
    <svg
      role="img"
      aria-label={t('pastRuns.trend', { scores: recent.join(', ') })}
      viewBox={`0 0 ${width} ${height}`}
      className="h-10 w-full"
    >
      <line x1="0" x2={width} y1={height - 1} y2={height - 1} className="stroke-line" />
      <polyline
        points={points.map(({ x, y }) => `${x},${y}`).join(' ')}
        fill="none"
        className="stroke-line-strong"
        strokeWidth="1.5"
      />
      {newest !== undefined && <circle cx={newest.x} cy={newest.y} r="3.5" className="fill-accent" />}
    </svg>
  );
}
