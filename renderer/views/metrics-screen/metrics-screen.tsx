/** The Metrics screen: charts on a shared time axis, annotated with events. */

import { useMemo } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { metricWindow, sampledRange } from '#renderer/store/metric-window.ts';
import { selectPreferences } from '#renderer/store/selectors.ts';
import type { AppState } from '#renderer/store/state.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Banner } from '#renderer/ui/banner.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { ScrollRegion } from '#renderer/ui/scroll-region.tsx';
import { useOperations } from '../shared/context/operations-context.tsx';
import { ServerText } from '../shared/text/server-text.tsx';
import { bandsOf, EventStrip, useMetricLanes } from './event-strip.tsx';
import { MetricCard } from './metric-card.tsx';
import { MetricsToolbar } from './metrics-toolbar.tsx';
import { useTimeWindow } from './time-window.ts';
import { selectLacksMntr, useCharts } from './use-charts.ts';
import { useExport } from './use-export.ts';

const selectMetrics = (state: AppState) => state.metrics;

/** The finding that names the setting, if a remote server withholds `mntr`. */
function selectRestriction(state: AppState) {
  return selectLacksMntr(state)
    ? state.remote?.findings.find(({ kind }) => kind === 'wordsNotAllowed')
    : undefined;
}

export function MetricsScreen() {
  const t = useTranslate();
  const metrics = useSelect(selectMetrics);
  const dataRange = useMemo(() => sampledRange(metrics), [metrics]);
  return dataRange === null ? (
    <Message kind="waiting" title={t('metrics.waiting')} />
  ) : (
    <Charts {...dataRange} />
  );
}

function Charts(dataRange: { readonly firstMs: number; readonly lastMs: number }) {
  const t = useTranslate();
  const { setPreferences } = useOperations();
  const metrics = useSelect(selectMetrics);
  const { metrics: choice } = useSelect(selectPreferences);
  const window = useTimeWindow(choice.span, dataRange);
  const { fromMs, toMs } = window.range;
  const range = useMemo(() => ({ fromMs, toMs }), [fromMs, toMs]);
  const span = useMemo(() => metricWindow(metrics, fromMs), [metrics, fromMs]);
  const lanes = useMetricLanes(range, metrics.events);
  const bands = useMemo(() => bandsOf(lanes), [lanes]);
  const { available, hidden } = useCharts();
  const restriction = useSelect(selectRestriction);
  const charts = available.filter(({ name }) => !hidden.includes(name));
  const exportAs = useExport({ charts, span, choice, bands, range });
  return (
    <div className="flex h-full min-h-0 flex-col bg-surface">
      <MetricsToolbar
        choice={choice}
        window={window}
        onChoose={(change) => setPreferences({ metrics: { ...choice, ...change } })}
        onExport={exportAs}
      />
      {restriction !== undefined && (
        <Banner tone="warn">
          <ServerText text={restriction.todo} />
        </Banner>
      )}
      <EventStrip data={lanes} range={range} onRange={window.zoom} />
      {charts.length === 0 && <Message kind="empty" title={t('metrics.noCharts')} />}
      <ScrollRegion
        label={t('metrics.charts')}
        className="grid min-h-0 grow auto-rows-[minmax(10.5rem,1fr)] grid-cols-[repeat(auto-fill,minmax(min(100%,max(21rem,30%)),1fr))] gap-x-6 gap-y-4 overflow-y-auto p-3 -outline-offset-2"
      >
        {charts.map((chart) => (
          <MetricCard
            key={chart.name}
            chart={chart}
            span={span}
            choice={choice}
            bands={bands}
            range={range}
            onRange={window.zoom}
            onReset={window.back}
          />
        ))}
      </ScrollRegion>
    </div>
  );
}
