/** The share of the workload's requests that succeeded in each second, with the outages shaded. */
import { useMemo } from 'react';
import type { WorkloadSecond } from '#api/workload/workload.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { ChartBand, TimeRange } from '#renderer/ui/chart-model.ts';
import { TimeChart } from '#renderer/ui/time-chart.tsx';
import { useFormats } from '../shared/text/use-formats.ts';

export function SuccessChart(props: {
  readonly seconds: readonly WorkloadSecond[];
  readonly range: TimeRange;
  readonly marks?: readonly ChartBand[];
  readonly className: string;
}) {
  const t = useTranslate();
  const { count, clock } = useFormats();
  const { seconds, range, marks = [], className } = props;
  const times = useMemo(() => seconds.map(({ atMs }) => atMs), [seconds]);
  return (
    <TimeChart
      label={t('workload.successChart')}
      className={className}
      timesMs={times}
      bands={[...outageBands(seconds, t('workload.gapBand')), ...marks]}
      range={range}
      syncKey="workload"
      format={(value) => `${count(value)} %`}
      clock={(atMs) => clock(atMs).slice(0, 8)}
      emptyText={t('metrics.nothing')}
      lines={[
        {
          label: t('workload.writes'),
          token: '--accent',
          values: seconds.map(({ writes }) => successPercent(writes)),
          filled: true,
        },
        {
          label: t('workload.reads'),
          token: '--term-2',
          values: seconds.map(({ reads }) => successPercent(reads)),
        },
      ]}
    />
  );
}

type Tally = WorkloadSecond['writes'];

export function countUnsuccessful({ failed, unknown }: Tally): number {
  return failed + unknown;
}

/** Returns null if no operation completed in that second. */
function successPercent(tally: Tally): number | null {
  const all = tally.ok + countUnsuccessful(tally);
  return all === 0 ? null : (100 * tally.ok) / all;
}

/** Merges consecutive seconds in which the availability probe failed. */
export function outageBands(seconds: readonly WorkloadSecond[], label: string): readonly ChartBand[] {
  const spans: ChartBand[] = [];
  for (const { atMs, probe } of seconds) {
    if (probe === 'good') continue;
    const last = spans.at(-1);
    if (last !== undefined && atMs - last.toMs < 500)
      spans[spans.length - 1] = { ...last, toMs: atMs + 1_000 };
    else spans.push({ label, token: '--bad-soft', fromMs: atMs, toMs: atMs + 1_000 });
  }
  return spans;
}
