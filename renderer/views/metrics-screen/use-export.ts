/** Exports the visible charts as CSV or PNG. */
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { MetricWindow } from '#renderer/store/metric-window.ts';
import type { MetricsPreferences } from '#renderer/store/metrics-preferences.ts';
import { selectEnsemble } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { renderChartsPng } from '#renderer/ui/chart-export.ts';
import type { ChartBand, TimeRange } from '#renderer/ui/chart-model.ts';
import { useTokenColors } from '#renderer/ui/use-token-colors.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import { useFormats } from '../shared/text/use-formats.ts';
import type { MetricChart } from './chart-definitions.ts';
import { buildChartLines } from './chart-lines.ts';
import { chartsToCsv } from './charts-csv.ts';
import { unitFormat } from './units.ts';

export function useExport(shown: {
  readonly charts: readonly MetricChart[];
  readonly span: MetricWindow;
  readonly choice: MetricsPreferences;
  readonly bands: readonly ChartBand[];
  readonly range: TimeRange;
}): (kind: 'csv' | 'png') => void {
  const t = useTranslate();
  const formats = useFormats();
  const color = useTokenColors();
  const { saveFile } = useOperations();
  const ensemble = useSelect(selectEnsemble)?.name ?? '';
  const { span, choice, bands, range } = shown;

  return (kind) => {
    const charts = shown.charts.map((chart) => {
      const { unit, name, format } = unitFormat(chart.unit, formats);
      const lines = buildChartLines(chart, { span, choice, t });
      return {
        title: t(chart.title),
        unitName: name,
        unit,
        format,
        lines,
        timesMs: span.timesMs,
        bands,
        range,
      };
    });
    const name = `metrics-${new Date(range.toMs).toISOString().slice(0, 19).replaceAll(':', '')}.${kind}`;
    if (kind === 'csv') {
      saveFile(name, new Blob([chartsToCsv(charts, range)], { type: 'text/csv' }));
      return;
    }
    const heading = `${ensemble} · ${formats.dateTime(range.fromMs)} – ${formats.dateTime(range.toMs)}`;
    void renderChartsPng(charts, { heading, color }).then((picture) => {
      if (picture !== null) saveFile(name, picture);
    });
  };
}
