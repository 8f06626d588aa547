/** Builds a chart's series, either per member or aggregated. */
import { errorMetrics, type MemberMetric, type RequestMetric } from '#api/history/metrics.ts';
import { resultName } from '#base/request-kinds.ts';
import type { Translate } from '#renderer/i18n/translate.ts';
import type { MetricWindow } from '#renderer/store/metric-window.ts';
import {
  type MetricQuantile,
  type MetricsPreferences,
  metricQuantiles,
} from '#renderer/store/metrics-preferences.ts';
import type { ChartLine } from '#renderer/ui/chart-model.ts';
import {
  type Aggregation,
  type MetricChart,
  type QuantileMetrics,
  quantileLabel,
} from './chart-definitions.ts';

type Values = readonly (number | null)[];

/** One dash pattern for each of up to seven members, so that lines differ without colour. */
const dashes: readonly (readonly number[] | undefined)[] = [
  undefined,
  [6, 3],
  [2, 3],
  [10, 3, 2, 3],
  [12, 4],
  [4, 2, 1, 2],
  [1, 4],
];

/** Depends only on the index, so a member has the same style in every chart. */
export function lineStyle(index: number): Pick<ChartLine, 'token' | 'dash'> {
  const dash = dashes[index % dashes.length];
  return { token: `--term-${index % 8}`, ...(dash === undefined ? {} : { dash }) };
}

export function buildChartLines(
  { source }: MetricChart,
  options: {
    readonly span: MetricWindow;
    readonly choice: Pick<MetricsPreferences, 'grouping' | 'quantile'>;
    readonly t: Translate;
  },
): readonly ChartLine[] {
  const { span, choice, t } = options;
  const { members } = span;
  const emptySeries: Values = span.timesMs.map(() => null);
  if (source.kind === 'clients') {
    return source.lines.map(({ metric, label }, index) => ({
      label: t(label),
      ...lineStyle(index),
      values: span.values(null, metric) ?? emptySeries,
    }));
  }
  if (source.kind === 'requests') {
    return source.metrics.map((metric, index) => ({
      label: requestLabel(metric, t),
      ...lineStyle(index),
      values: span.values(null, metric) ?? emptySeries,
    }));
  }
  if (choice.grouping === 'members') {
    const metric = source.kind === 'members' ? source.metric : atQuantile(source.metrics, choice.quantile);
    return members.map((member) => ({
      label: t('metrics.member', { member }),
      ...lineStyle(member - 1),
      values: span.values(member, metric) ?? emptySeries,
    }));
  }
  const aggregate = (metric: MemberMetric, aggregation: Aggregation) =>
    combineSeries(
      members.flatMap((member) => [span.values(member, metric)]).filter((values) => values !== null),
      { aggregation, emptySeries },
    );
  if (source.kind === 'members') {
    const label = t(source.aggregation === 'sum' ? 'metrics.sum' : 'metrics.highest');
    return [{ label, ...lineStyle(0), filled: true, values: aggregate(source.metric, source.aggregation) }];
  }
  return metricQuantiles.flatMap((quantile, index) => {
    const metric = source.metrics[quantile];
    const label = t(quantileLabel(quantile));
    return metric === undefined ? [] : [{ label, ...lineStyle(index), values: aggregate(metric, 'highest') }];
  });
}

/** Operations and errors have the names of the protocol in every language. */
function requestLabel(metric: RequestMetric, t: Translate): string {
  if (metric === 'otherOperations' || metric === 'otherErrors') return t('metrics.other');
  return errorMetrics.some((error) => error === metric) ? resultName(metric) : metric;
}

/** Falls back to the nearest lower quantile that is measured. */
function atQuantile({ p50, p99 = p50, p999 = p99 }: QuantileMetrics, quantile: MetricQuantile): MemberMetric {
  return { p50, p99, p999 }[quantile];
}

/** Ignores missing samples. A point is null only if it is null in every series. */
function combineSeries(
  lines: readonly Values[],
  { aggregation, emptySeries }: { readonly aggregation: Aggregation; readonly emptySeries: Values },
): Values {
  return emptySeries.map((_, index) => {
    let value: number | null = null;
    for (const line of lines) {
      const next = line[index] ?? null;
      if (next === null) continue;
      value = value === null ? next : aggregation === 'sum' ? value + next : Math.max(value, next);
    }
    return value;
  });
}
