/** Success rate and latency charts for the last two minutes of the workload. */
import { useMemo } from 'react';
import type { WorkloadSecond, WorkloadView } from '#api/workload/workload.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { Hint } from '#renderer/ui/hint.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { TimeChart } from '#renderer/ui/time-chart.tsx';
import { useFormats } from '../shared/text/use-formats.ts';
import { countUnsuccessful, outageBands, SuccessChart } from './success-chart.tsx';

const shownSeconds = 120;
/** Averaging window for the success rate and throughput figures. */
const recentSeconds = 10;
/** Longer gaps between responses are highlighted. */
const gapMs = 1_000;

export function WorkloadCharts({ view }: { readonly view: WorkloadView }) {
  const t = useTranslate();
  const { duration, clock } = useFormats();
  const seconds = useMemo(() => view.seconds.slice(-shownSeconds), [view.seconds]);
  const times = useMemo(() => seconds.map(({ atMs }) => atMs), [seconds]);
  const bands = useMemo(() => outageBands(seconds, t('workload.gapBand')), [seconds, t]);
  // A fixed-length window keeps the axis scale constant from the first sample.
  const toMs = times.at(-1) ?? 0;
  const range = useMemo(() => ({ fromMs: toMs - shownSeconds * 1_000, toMs }), [toMs]);
  if (times.length === 0) return <Message kind="waiting" title={t('workload.firstSecond')} />;
  const formatTime = (atMs: number) => clock(atMs).slice(0, 8);
  return (
    <>
      <Figures seconds={seconds} />
      <SuccessChart seconds={seconds} range={range} className="h-24 shrink-0 grow" />
      <TimeChart
        label={t('workload.latencyChart')}
        className="h-28 shrink-0 grow"
        timesMs={times}
        bands={bands}
        range={range}
        syncKey="workload"
        format={duration}
        clock={formatTime}
        emptyText={t('metrics.nothing')}
        lines={[
          {
            label: t('workload.writesP99'),
            token: '--accent',
            values: seconds.map(({ writes }) => writes.p99Ms),
          },
          {
            label: t('workload.writesP50'),
            token: '--term-1',
            values: seconds.map(({ writes }) => writes.p50Ms),
          },
          {
            label: t('workload.readsP99'),
            token: '--term-2',
            values: seconds.map(({ reads }) => reads.p99Ms),
          },
          {
            label: t('workload.readsP50'),
            token: '--term-3',
            values: seconds.map(({ reads }) => reads.p50Ms),
          },
        ]}
      />
      <Totals totals={view.totals} />
    </>
  );
}

function Figures({ seconds }: { readonly seconds: readonly WorkloadSecond[] }) {
  const t = useTranslate();
  const { count, duration } = useFormats();
  const recent = seconds.slice(-recentSeconds);
  const succeeded = recent.reduce((sum, { writes, reads }) => sum + writes.ok + reads.ok, 0);
  const unsuccessful = recent.reduce(
    (sum, { writes, reads }) => sum + countUnsuccessful(writes) + countUnsuccessful(reads),
    0,
  );
  const success =
    succeeded + unsuccessful === 0 ? null : Math.floor((succeeded * 1_000) / (succeeded + unsuccessful)) / 10;
  const gap = Math.max(0, ...seconds.map(({ gap: { fromMs, toMs } }) => toMs - fromMs));
  return (
    <dl className="grid grid-cols-3 gap-2">
      <Figure
        label={t('workload.success')}
        value={success === null ? t('common.unknown') : `${success} %`}
        isBad={success !== null && success < 99}
      />
      <Figure label={t('workload.perSecond')} value={count(succeeded / Math.max(1, recent.length))} />
      <Figure label={t('workload.gap')} value={duration(gap)} isBad={gap > gapMs} />
    </dl>
  );
}

function Figure(props: { readonly label: string; readonly value: string; readonly isBad?: boolean }) {
  return (
    <div className="flex flex-col-reverse">
      <dt className="text-2xs text-ink-3">{props.label}</dt>
      <dd className={classNames('text-lg font-semibold', props.isBad === true && 'text-bad')}>
        {props.value}
      </dd>
    </div>
  );
}

function Totals({ totals: { acknowledged, unknown, refused, failed } }: Pick<WorkloadView, 'totals'>) {
  const t = useTranslate();
  return (
    <p className="text-xs text-ink-3">
      <Hint text={t('workload.totalsHelp')} className="rounded">
        {failed === undefined
          ? t('workload.combinedTotals', { acknowledged, unknown, refused })
          : t('workload.totals', { acknowledged, unknown, failed, conflicts: refused - failed })}
      </Hint>
    </p>
  );
}
