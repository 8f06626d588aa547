/** Builds a chart's series, either per member or aggregated. */
import type { MemberMetric } from '../../../cluster/api/metrics.ts';
import type { Translate } from '../../i18n/translate.ts';
import type { MetricSpan } from '../../store/metric-span.ts';
import { type MetricQuantile, type MetricsChoice, metricQuantiles } from '../../store/metrics-choice.ts';
import type { ChartLine } from '../../ui/chart-parts.ts';
import { type MetricChart, type QuantileMetrics, quantileLabel, type Together } from './chart-table.ts';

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
export function lineLook(place: number): Pick<ChartLine, 'token' | 'dash'> {
  const dash = dashes[place % dashes.length];
  return { token: `--term-${place % 8}`, ...(dash === undefined ? {} : { dash }) };
}

export function linesOf(
  { source }: MetricChart,
  parts: {
    readonly span: MetricSpan;
    readonly choice: Pick<MetricsChoice, 'grouping' | 'quantile'>;
    readonly t: Translate;
  },
): readonly ChartLine[] {
  const { span, choice, t } = parts;
  const { members } = span;
  const nothing: Values = span.timesMs.map(() => null);
  if (source.kind === 'clients') {
    return source.lines.map(({ metric, label }, place) => ({
      label: t(label),
      ...lineLook(place),
      values: span.values(null, metric) ?? nothing,
    }));
  }
  if (choice.grouping === 'members') {
    const metric = source.kind === 'members' ? source.metric : atQuantile(source.metrics, choice.quantile);
    return members.map((member) => ({
      label: t('metrics.member', { member }),
      ...lineLook(member - 1),
      values: span.values(member, metric) ?? nothing,
    }));
  }
  const together = (metric: MemberMetric, how: Together) =>
    combined(
      members.flatMap((member) => [span.values(member, metric)]).filter((values) => values !== null),
      { how, nothing },
    );
  if (source.kind === 'members') {
    const label = t(source.together === 'sum' ? 'metrics.sum' : 'metrics.highest');
    return [{ label, ...lineLook(0), filled: true, values: together(source.metric, source.together) }];
  }
  return metricQuantiles.flatMap((quantile, place) => {
    const metric = source.metrics[quantile];
    const label = t(quantileLabel(quantile));
    return metric === undefined ? [] : [{ label, ...lineLook(place), values: together(metric, 'highest') }];
  });
}

/** Falls back to the nearest lower quantile that is measured. */
function atQuantile({ p50, p99 = p50, p999 = p99 }: QuantileMetrics, quantile: MetricQuantile): MemberMetric {
  return { p50, p99, p999 }[quantile];
}

/** Ignores missing samples. A point is null only if it is null in every series. */
function combined(
  lines: readonly Values[],
  { how, nothing }: { readonly how: Together; readonly nothing: Values },
): Values {
  return nothing.map((_, at) => {
    let value: number | null = null;
    for (const line of lines) {
      const next = line[at] ?? null;
      if (next === null) continue;
      value = value === null ? next : how === 'sum' ? value + next : Math.max(value, next);
    }
    return value;
  });
}
