/** One chart on the Metrics screen. */
import { memo, useMemo } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { MetricWindow } from '#renderer/store/metric-window.ts';
import type { MetricsPreferences } from '#renderer/store/metrics-preferences.ts';
import type { ChartBand, TimeRange } from '#renderer/ui/chart-model.ts';
import { Hint } from '#renderer/ui/hint.tsx';
import { TimeChart } from '#renderer/ui/time-chart.tsx';
import { useCan } from '../shared/capabilities/use-can.ts';
import { useFormats } from '../shared/text/use-formats.ts';
import type { MetricChart } from './chart-definitions.ts';
import { buildChartLines } from './chart-lines.ts';
import { unitFormat } from './units.ts';
import { needsMntr } from './use-charts.ts';

export const MetricCard = memo(function MetricCard(props: {
  readonly chart: MetricChart;
  readonly span: MetricWindow;
  readonly choice: MetricsPreferences;
  readonly bands: readonly ChartBand[];
  readonly range: TimeRange;
  readonly onRange: (range: TimeRange) => void;
  readonly onReset: () => void;
}) {
  const t = useTranslate();
  const formats = useFormats();
  const { chart, span, choice, bands, range } = props;
  const lines = useMemo(() => buildChartLines(chart, { span, choice, t }), [chart, span, choice, t]);
  const isRemote = !useCan('members');
  const noData = isRemote && needsMntr(chart) ? 'metrics.needsMntr' : 'metrics.nothing';
  const { unit, format } = unitFormat(chart.unit, formats);
  return (
    <TimeChart
      label={t('metrics.chartOf', { title: t(chart.title) })}
      title={
        <h3 className="text-sm font-semibold">
          <Hint text={t(chart.help)} className="rounded">
            {t(chart.title)}
          </Hint>
        </h3>
      }
      timesMs={span.timesMs}
      clock={formats.time}
      emptyText={t(chart.source.kind === 'clients' ? 'metrics.noWorkload' : noData)}
      syncKey="metrics"
      lines={lines}
      bands={bands}
      range={range}
      unit={unit}
      format={format}
      onRange={props.onRange}
      onReset={props.onReset}
    />
  );
});
