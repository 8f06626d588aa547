/** A chart legend that shows the series values and events at the cursor. */
import { useMemo } from 'react';
import { type ChartContent, indexAt, visibleRange } from './chart-model.ts';
import { classNames } from './class-names.ts';

/** Hit tolerance for events without a duration, as a fraction of the visible range. */
const hitTolerance = 0.01;

export function ChartLegend(props: {
  readonly content: ChartContent;
  /** Sample index under the cursor; null for the latest visible sample. */
  readonly at: number | null;
  readonly clock: (atMs: number) => string;
  /** Shows the time next to the title, so that the legend does not grow on hover. */
  readonly isTimeAbove: boolean;
}) {
  const { content, at, clock } = props;
  const { timesMs, lines, format } = content;
  const atMs = at === null ? null : (timesMs[at] ?? null);
  const index = at ?? indexAt(timesMs, visibleRange(content).toMs);
  const events = useMemo(() => (atMs === null ? [] : bandsAt(content, atMs)), [content, atMs]);
  return (
    <div className="flex min-h-5 flex-wrap items-baseline gap-x-3 text-xs text-ink-2">
      {lines.map(({ label, token, dash, values }) => {
        const value = values[index] ?? null;
        return (
          <span key={label} className="inline-flex items-baseline gap-1.5 whitespace-nowrap">
            <svg width="16" height="4" className="self-center" aria-hidden>
              <line
                x1="0"
                y1="2"
                x2="16"
                y2="2"
                stroke={`var(${token})`}
                strokeWidth="2"
                {...(dash === undefined ? {} : { strokeDasharray: dash.join(' ') })}
              />
            </svg>
            {label}
            <span className="font-medium text-ink">{value === null ? '–' : format(value)}</span>
          </span>
        );
      })}
      {atMs !== null && (
        <span
          className={classNames(
            'truncate text-ink-3',
            props.isTimeAbove ? 'absolute top-0 right-0 max-w-3/5' : 'ml-auto',
          )}
        >
          {[...events, clock(atMs)].join(' · ')}
        </span>
      )}
    </div>
  );
}

function bandsAt(content: ChartContent, atMs: number): readonly string[] {
  const { fromMs, toMs } = visibleRange(content);
  const toleranceMs = (toMs - fromMs) * hitTolerance;
  const hits = (content.bands ?? []).filter(
    (band) => band.fromMs - toleranceMs <= atMs && atMs <= Math.max(band.toMs, band.fromMs + toleranceMs),
  );
  return [...new Set(hits.map(({ label }) => label))];
}
