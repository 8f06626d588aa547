/** Sparkline of recent scores, with a dot on the latest. */
import { useTranslate } from '../../i18n/language-context.tsx';

const width = 200;
const height = 40;
const margin = 5;
const shownMax = 20;

export function ScoreTrend({ totals }: { readonly totals: readonly number[] }) {
  const t = useTranslate();
  const shown = totals.slice(-shownMax);
  const points = shown.map((total, at) => ({
    total,
    x: margin + ((width - 2 * margin) * at) / Math.max(1, shown.length - 1),
    y: margin + ((height - 2 * margin) * (100 - total)) / 100,
  }));
  const newest = points.at(-1);
  return (
    <svg
      role="img"
      aria-label={t('pastRuns.trend', { scores: shown.join(', ') })}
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
