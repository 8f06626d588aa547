/** Strip of events aligned with the charts' time axis. Clicking an event zooms to it. */
import { useMemo, useRef } from 'react';
import { useTranslate } from '../../i18n/language-context.tsx';
import type { TimeRange } from '../../ui/chart-parts.ts';
import { classNames } from '../../ui/class-names.ts';
import { useSize } from '../../ui/use-size.ts';
import { useFormats } from '../use-formats.ts';
import type { Happening } from './happenings.ts';

const labelMin = 120;
const lanes = 3;
const laneRem = 1.625;
const aroundMs = 15_000;

const looks: Readonly<Record<Happening['kind'], string>> = {
  fault: 'border-warn bg-warn-soft text-warn',
  down: 'border-line-strong bg-sunken text-ink-2',
  leaderless: 'border-bad bg-bad-soft text-bad',
  moment: 'border-accent text-ink-2',
};

interface Placed {
  readonly happening: Happening;
  readonly left: number;
  readonly width: number;
  readonly lane: number;
}

export function EventStrip(props: {
  readonly happenings: readonly Happening[];
  readonly range: TimeRange;
  readonly onRange: (range: TimeRange) => void;
}) {
  const t = useTranslate();
  const { clock } = useFormats();
  const box = useRef<HTMLUListElement>(null);
  const { width } = useSize(box);
  const { happenings, range } = props;
  const { placed, hidden } = useMemo(() => place(happenings, { range, width }), [happenings, range, width]);
  return (
    <section
      aria-label={t('metrics.events')}
      className="flex shrink-0 items-stretch gap-3 border-b border-line px-3 py-1.5"
    >
      <h2 className="w-20 shrink-0 text-xs leading-6 font-medium text-ink-3">
        {t('metrics.events')}
        {hidden > 0 && <span className="block text-2xs">{t('metrics.eventsHidden', { count: hidden })}</span>}
      </h2>
      <ul
        ref={box}
        className="relative min-w-0 grow overflow-hidden"
        style={{ height: `${Math.max(1, ...placed.map(({ lane }) => lane + 1)) * laneRem}rem` }}
      >
        {placed.length === 0 && <li className="text-xs leading-6 text-ink-3">{t('metrics.noEvents')}</li>}
        {placed.map(({ happening, left, width, lane }) => (
          <li key={happening.key} className="absolute" style={{ left, width, top: `${lane * laneRem}rem` }}>
            <button
              type="button"
              title={`${clock(happening.fromMs)} ${happening.label}`}
              onClick={() =>
                props.onRange({
                  fromMs: happening.fromMs - aroundMs,
                  toMs: (happening.toMs ?? range.toMs) + aroundMs,
                })
              }
              className={classNames(
                'h-6 w-full truncate border-l-2 px-1.5 text-left text-2xs leading-6 hover:text-ink',
                looks[happening.kind],
              )}
            >
              {happening.label}
            </button>
          </li>
        ))}
      </ul>
    </section>
  );
}

/** Puts each annotation in the first free lane and counts those that do not fit. */
function place(
  happenings: readonly Happening[],
  { range, width }: { readonly range: TimeRange; readonly width: number },
): { readonly placed: readonly Placed[]; readonly hidden: number } {
  const { fromMs, toMs } = range;
  const inRange = happenings.filter((one) => one.fromMs <= toMs && (one.toMs ?? toMs) >= fromMs);
  const at = (ms: number) => ((Math.min(toMs, Math.max(fromMs, ms)) - fromMs) / (toMs - fromMs)) * width;
  const ends: number[] = Array.from({ length: lanes }, () => -1);
  const placed: Placed[] = [];
  for (const happening of inRange) {
    const length = Math.max(labelMin, at(happening.toMs ?? toMs) - at(happening.fromMs));
    const left = Math.max(0, Math.min(at(happening.fromMs), width - labelMin));
    const lane = ends.findIndex((end) => end < left);
    if (lane === -1) continue;
    ends[lane] = left + length;
    placed.push({ happening, left, width: Math.min(length, width - left), lane });
  }
  return { placed, hidden: inRange.length - placed.length };
}
