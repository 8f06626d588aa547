/** The density of the changes over time, with the failures and the gaps. Dragging it selects a time. */
import { useState } from 'react';
import { densityBuckets, type HistoryOverview } from '#api/tree/tree-history.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { useFailures } from '../../shared/commands/use-failures.ts';
import { useFormats } from '../../shared/text/use-formats.ts';
import { markLabels } from './mark-labels.ts';

const steps = 1_000;
const hatching =
  'repeating-linear-gradient(135deg, var(--color-line-strong) 0 1px, var(--color-surface) 1px 4px)';

export function TimeStrip(props: {
  readonly overview: HistoryOverview;
  readonly showsFailures: boolean;
  /** Null is the present. */
  readonly timeMs: number | null;
  readonly againstMs: number | null;
  readonly onSelect: (timeMs: number | null) => void;
}) {
  const t = useTranslate();
  const localize = useLocalize();
  const { clock } = useFormats();
  const failures = useFailures();
  /** The scale stays as it is during a drag, although the history grows. */
  const [drag, setDrag] = useState<{ readonly overview: HistoryOverview; readonly step?: number } | null>(
    null,
  );
  const { fromMs, toMs, density, marks } = drag?.overview ?? props.overview;
  const shareOf = (timeMs: number) => Math.max(0, Math.min(1, (timeMs - fromMs) / (toMs - fromMs)));
  const step = drag?.step ?? Math.round(shareOf(props.timeMs ?? toMs) * steps);
  const span = (startMs: number, endMs: number) => ({
    left: `${shareOf(startMs) * 100}%`,
    width: `${(shareOf(endMs) - shareOf(startMs)) * 100}%`,
  });
  const shownFailures = props.showsFailures
    ? failures.filter(({ account }) => (account.endedAtMs ?? toMs) >= fromMs)
    : [];
  const shownMarks = marks.filter((mark) => mark.toMs >= fromMs);
  const notes = [
    ...shownFailures.map(({ atMs, account }) => `${clock(atMs)} ${localize(account.summary.headline)}`),
    ...shownMarks.map(({ kind, fromMs: atMs }) => `${clock(atMs)} ${t(markLabels[kind])}`),
  ];
  return (
    <div
      title={notes.slice(-10).join('\n') || t('past.stripHelp')}
      className="relative h-7 min-w-24 grow rounded-sm bg-sunken has-focus-visible:outline-2 has-focus-visible:outline-accent"
    >
      {shownFailures.map(({ id, atMs, account }) => (
        <span
          key={id}
          style={span(atMs, account.endedAtMs ?? toMs)}
          className="absolute inset-y-0 min-w-0.5 border-t-2 border-bad bg-bad-soft"
        />
      ))}
      <Density counts={density} />
      {shownMarks.map((mark) => (
        <span
          key={mark.zxid}
          style={{ ...span(mark.fromMs, mark.toMs), background: hatching }}
          className="absolute inset-y-0 min-w-1 border-x border-ink-2"
        />
      ))}
      {props.againstMs !== null && (
        <span
          style={span(props.againstMs, props.againstMs)}
          className="absolute inset-y-0 border-l-2 border-dashed border-ink-2"
        />
      )}
      <span
        style={{ left: `${(step / steps) * 100}%` }}
        className="absolute -inset-y-0.5 -ml-0.75 w-1.5 rounded-full bg-accent"
      />
      <input
        type="range"
        aria-label={t('past.strip')}
        aria-valuetext={props.timeMs === null ? t('past.now') : clock(props.timeMs)}
        min={0}
        max={steps}
        value={step}
        onPointerDown={() => setDrag({ overview: props.overview })}
        onPointerUp={() => setDrag(null)}
        onKeyDown={() => setDrag((before) => before ?? { overview: props.overview })}
        onKeyUp={() => setDrag(null)}
        onBlur={() => setDrag(null)}
        onChange={({ target: { valueAsNumber: chosen } }) => {
          setDrag((before) => before && { ...before, step: chosen });
          props.onSelect(chosen === steps ? null : Math.ceil(fromMs + ((toMs - fromMs) * chosen) / steps));
        }}
        className="absolute -inset-x-2 inset-y-0 h-full w-[calc(100%+1rem)] cursor-ew-resize opacity-0"
      />
    </div>
  );
}

/** The square root keeps a single change visible beside a burst. */
function Density({ counts }: { readonly counts: readonly number[] }) {
  const highest = Math.max(1, ...counts);
  const bars = counts.map((count, at) =>
    count === 0 ? '' : `M${at} 1v-${(0.12 + 0.78 * Math.sqrt(count / highest)).toFixed(2)}h1V1z`,
  );
  return (
    <svg
      aria-hidden
      viewBox={`0 0 ${densityBuckets} 1`}
      preserveAspectRatio="none"
      className="absolute inset-0 size-full text-ink-3 opacity-60"
    >
      <path d={bars.join('')} fill="currentColor" />
    </svg>
  );
}
