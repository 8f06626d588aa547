/** Strip of events aligned with the charts' time axis. Clicking an event zooms to it. */
import { useMemo, useRef } from 'react';
import { useTranslate } from '../../i18n/language-context.tsx';
import type { TimeRange } from '../../ui/chart-model.ts';
import { classNames } from '../../ui/class-names.ts';
import { useSize } from '../../ui/use-size.ts';
import { useFormats } from '../text/use-formats.ts';
import type { Annotation } from './annotations.ts';
import { assignLanes } from './event-lanes.ts';

const laneRem = 1.625;
const zoomPaddingMs = 15_000;

const styles: Readonly<Record<Annotation['kind'], string>> = {
  fault: 'border-warn bg-warn-soft text-warn',
  down: 'border-line-strong bg-sunken text-ink-2',
  leaderless: 'border-bad bg-bad-soft text-bad',
  instant: 'border-accent text-ink-2',
};

export function EventStrip(props: {
  readonly annotations: readonly Annotation[];
  readonly range: TimeRange;
  readonly onRange: (range: TimeRange) => void;
}) {
  const t = useTranslate();
  const { clock } = useFormats();
  const box = useRef<HTMLUListElement>(null);
  const { width } = useSize(box);
  const { annotations, range } = props;
  const { placed, hidden } = useMemo(
    () => assignLanes(annotations, { range, width }),
    [annotations, range, width],
  );
  return (
    <section
      aria-label={t('metrics.eventsRegion')}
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
        {placed.map(({ annotation, left, width, lane }) => (
          <li key={annotation.key} className="absolute" style={{ left, width, top: `${lane * laneRem}rem` }}>
            <button
              type="button"
              title={`${clock(annotation.fromMs)} ${annotation.label}`}
              onClick={() =>
                props.onRange({
                  fromMs: annotation.fromMs - zoomPaddingMs,
                  toMs: (annotation.toMs ?? range.toMs) + zoomPaddingMs,
                })
              }
              className={classNames(
                'h-6 w-full truncate border-l-2 px-1.5 text-left text-2xs leading-6 hover:text-ink',
                styles[annotation.kind],
              )}
            >
              {annotation.label}
            </button>
          </li>
        ))}
      </ul>
    </section>
  );
}
