/** Per-second availability chart. As in the report, failed probes are tall red bars. */
import type { WorkloadSecond } from '#api/workload/workload.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';
import { Section } from './section.tsx';

/** The number of bars that fit the panel width. */
const secondsShown = 60;
const noSamples: readonly WorkloadSecond[] = [];

export function AvailabilityStrip() {
  const t = useTranslate();
  const { duration } = useFormats();
  const seconds = useSelect((state) => state.workload.view?.seconds ?? noSamples).slice(-secondsShown);
  const newest = seconds.at(-1);
  const bad = seconds.filter(({ probe }) => probe === 'bad').length;
  const failing = newest === undefined ? 0 : countFailures(newest);
  return (
    <Section
      title={t('drillPanel.service')}
      aside={
        newest !== undefined && (
          <span className="text-xs text-ink-2">
            {failing > 0 ? (
              <span className="font-medium text-bad">
                {t('drillPanel.serviceFailing', { count: failing })}
              </span>
            ) : (
              t('drillPanel.serviceRate', { count: newest.writes.ok + newest.reads.ok })
            )}
            {newest.writes.p99Ms !== null && <span className="ml-2">{duration(newest.writes.p99Ms)}</span>}
          </span>
        )
      }
    >
      {newest === undefined ? (
        <p className="text-ink-3">{t('drillPanel.serviceNone')}</p>
      ) : (
        <svg
          role="img"
          aria-label={`${t('drillPanel.serviceSummary', { seconds: seconds.length, bad })} ${t('drillPanel.serviceHelp')}`}
          viewBox={`0 0 ${secondsShown * 5} 20`}
          preserveAspectRatio="none"
          className="h-6 w-full"
        >
          {seconds.map(({ atMs, probe }, index) => (
            <rect
              key={atMs}
              x={(secondsShown - seconds.length + index) * 5}
              y={probe === 'good' ? 13 : 0}
              width={4}
              height={probe === 'good' ? 7 : 20}
              className={probe === 'good' ? 'fill-ok' : 'fill-bad'}
            />
          ))}
        </svg>
      )}
    </Section>
  );
}

function countFailures({ writes, reads }: WorkloadSecond): number {
  return writes.failed + writes.unknown + reads.failed + reads.unknown;
}
