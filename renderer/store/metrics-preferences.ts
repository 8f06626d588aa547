/** Display preferences for the Metrics screen. */

export const metricSpans = ['5min', '15min', 'hour', 'all'] as const;
export type MetricSpanChoice = (typeof metricSpans)[number];

/** One series per member, or one aggregated series. */
export const metricGroupings = ['members', 'together'] as const;
export type MetricGrouping = (typeof metricGroupings)[number];

export const metricQuantiles = ['p50', 'p99', 'p999'] as const;
export type MetricQuantile = (typeof metricQuantiles)[number];

export interface MetricsPreferences {
  readonly span: MetricSpanChoice;
  readonly grouping: MetricGrouping;
  /** The latency percentile shown when grouping by member. */
  readonly quantile: MetricQuantile;
  /** Names of hidden charts; null shows the main ones. */
  readonly hidden: readonly string[] | null;
}

export const defaultMetricsPreferences: MetricsPreferences = {
  span: '5min',
  grouping: 'members',
  quantile: 'p99',
  hidden: null,
};

/** Invalid fields fall back to their defaults. */
export function parseMetricsPreferences(stored: unknown): MetricsPreferences {
  const fields = new Map<string, unknown>(
    typeof stored === 'object' && stored !== null ? Object.entries(stored) : [],
  );
  const hidden = fields.get('hidden');
  return {
    span: metricSpans.find((span) => span === fields.get('span')) ?? defaultMetricsPreferences.span,
    grouping:
      metricGroupings.find((grouping) => grouping === fields.get('grouping')) ??
      defaultMetricsPreferences.grouping,
    quantile:
      metricQuantiles.find((quantile) => quantile === fields.get('quantile')) ??
      defaultMetricsPreferences.quantile,
    hidden: Array.isArray(hidden) ? hidden.filter((name) => typeof name === 'string') : null,
  };
}
