/** Definitions of the metric charts: source, unit and aggregation. */
import { byImplementation, type EngineName } from '#api/engine/engines.ts';
import {
  type ClientMetric,
  errorMetrics,
  type MemberMetric,
  operationMetrics,
  type RequestMetric,
} from '#api/history/metrics.ts';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import type { MetricQuantile } from '#renderer/store/metrics-preferences.ts';

export type MetricUnit = 'count' | 'perSecond' | 'bytes' | 'bytesPerSecond' | 'duration' | 'percent';

/** Use `highest` for replicated values and where the worst member matters. */
export type Aggregation = 'sum' | 'highest';

interface ClientChart {
  readonly kind: 'clients';
  readonly lines: readonly { readonly metric: ClientMetric; readonly label: LabelKey }[];
}

/** One line for each operation or error in the record of requests. */
interface RequestChart {
  readonly kind: 'requests';
  readonly metrics: readonly RequestMetric[];
}

interface MemberChart {
  readonly kind: 'members';
  readonly metric: MemberMetric;
  readonly aggregation: Aggregation;
}

/** Latency chart: one quantile per member, or the maximum across members for each quantile. */
interface QuantileChart {
  readonly kind: 'quantiles';
  readonly metrics: QuantileMetrics;
}

export interface QuantileMetrics {
  readonly p50: MemberMetric;
  readonly p99?: MemberMetric;
  readonly p999?: MemberMetric;
}

export interface MetricChart {
  readonly name: string;
  readonly title: LabelKey;
  readonly help: LabelKey;
  readonly unit: MetricUnit;
  readonly source: ClientChart | RequestChart | MemberChart | QuantileChart;
}

const memberSource = (metric: MemberMetric, aggregation: Aggregation): MemberChart => ({
  kind: 'members',
  metric,
  aggregation,
});

const quantileLabels = { p50: 'metrics.p50', p99: 'metrics.p99', p999: 'metrics.p999' } as const;

export function quantileLabel(quantile: MetricQuantile): LabelKey {
  return quantileLabels[quantile];
}

const metricCharts: readonly MetricChart[] = [
  {
    name: 'clients',
    title: 'metrics.clients',
    help: 'metrics.clients.help',
    unit: 'perSecond',
    source: {
      kind: 'clients',
      lines: [
        { metric: 'clientWrites', label: 'metrics.writes' },
        { metric: 'clientReads', label: 'metrics.reads' },
        { metric: 'clientFailures', label: 'metrics.failures' },
      ],
    },
  },
  {
    name: 'clientWriteTimes',
    title: 'metrics.clientWriteTimes',
    help: 'metrics.clientTimes.help',
    unit: 'duration',
    source: {
      kind: 'clients',
      lines: [
        { metric: 'clientWriteP50', label: quantileLabels.p50 },
        { metric: 'clientWriteP99', label: quantileLabels.p99 },
        { metric: 'clientWriteP999', label: quantileLabels.p999 },
      ],
    },
  },
  {
    name: 'clientReadTimes',
    title: 'metrics.clientReadTimes',
    help: 'metrics.clientTimes.help',
    unit: 'duration',
    source: {
      kind: 'clients',
      lines: [
        { metric: 'clientReadP50', label: quantileLabels.p50 },
        { metric: 'clientReadP99', label: quantileLabels.p99 },
        { metric: 'clientReadP999', label: quantileLabels.p999 },
      ],
    },
  },
  {
    name: 'requests',
    title: 'metrics.requests',
    help: 'metrics.requests.help',
    unit: 'perSecond',
    source: memberSource('requests', 'sum'),
  },
  {
    name: 'operations',
    title: 'metrics.operations',
    help: 'metrics.operations.help',
    unit: 'perSecond',
    source: { kind: 'requests', metrics: operationMetrics },
  },
  {
    name: 'errors',
    title: 'metrics.errors',
    help: 'metrics.errors.help',
    unit: 'perSecond',
    source: { kind: 'requests', metrics: errorMetrics },
  },
  {
    name: 'writeTimes',
    title: 'metrics.writeTimes',
    help: 'metrics.writeTimes.help',
    unit: 'duration',
    source: { kind: 'quantiles', metrics: { p50: 'writeP50', p99: 'writeP99', p999: 'writeP999' } },
  },
  {
    name: 'readTimes',
    title: 'metrics.readTimes',
    help: 'metrics.readTimes.help',
    unit: 'duration',
    source: { kind: 'quantiles', metrics: { p50: 'readP50', p99: 'readP99', p999: 'readP999' } },
  },
  {
    name: 'fsync',
    title: 'metrics.fsync',
    help: 'metrics.fsync.help',
    unit: 'duration',
    source: { kind: 'quantiles', metrics: { p50: 'fsyncTypical', p99: 'fsyncP99' } },
  },
  {
    name: 'unanswered',
    title: 'metrics.unanswered',
    help: 'metrics.unanswered.help',
    unit: 'count',
    source: memberSource('unanswered', 'sum'),
  },
  {
    name: 'forwarded',
    title: 'metrics.forwarded',
    help: 'metrics.forwarded.help',
    unit: 'count',
    source: memberSource('outstanding', 'sum'),
  },
  {
    name: 'lag',
    title: 'metrics.lag',
    help: 'metrics.lag.help',
    unit: 'count',
    source: memberSource('lag', 'highest'),
  },
  {
    name: 'term',
    title: 'metrics.term',
    help: 'metrics.term.help',
    unit: 'count',
    source: memberSource('term', 'highest'),
  },
  {
    name: 'entries',
    title: 'metrics.entries',
    help: 'metrics.entries.help',
    unit: 'perSecond',
    source: memberSource('entries', 'highest'),
  },
  {
    name: 'sessions',
    title: 'metrics.sessions',
    help: 'metrics.sessions.help',
    unit: 'count',
    source: memberSource('sessions', 'highest'),
  },
  {
    name: 'connections',
    title: 'metrics.connections',
    help: 'metrics.connections.help',
    unit: 'count',
    source: memberSource('connections', 'sum'),
  },
  {
    name: 'watches',
    title: 'metrics.watches',
    help: 'metrics.watches.help',
    unit: 'count',
    source: memberSource('watches', 'sum'),
  },
  {
    name: 'znodes',
    title: 'metrics.znodes',
    help: 'metrics.znodes.help',
    unit: 'count',
    source: memberSource('znodes', 'highest'),
  },
  {
    name: 'bytesIn',
    title: 'metrics.bytesIn',
    help: 'metrics.bytesIn.help',
    unit: 'bytesPerSecond',
    source: memberSource('bytesIn', 'sum'),
  },
  {
    name: 'bytesOut',
    title: 'metrics.bytesOut',
    help: 'metrics.bytesOut.help',
    unit: 'bytesPerSecond',
    source: memberSource('bytesOut', 'sum'),
  },
  {
    name: 'log',
    title: 'metrics.logBytes',
    help: 'metrics.logBytes.help',
    unit: 'bytes',
    source: memberSource('logBytes', 'sum'),
  },
  {
    name: 'cpu',
    title: 'metrics.cpu',
    help: 'metrics.cpu.help',
    unit: 'percent',
    source: memberSource('cpu', 'sum'),
  },
  {
    name: 'memory',
    title: 'metrics.memory',
    help: 'metrics.memory.help',
    unit: 'bytes',
    source: memberSource('memory', 'sum'),
  },
  {
    name: 'loopLag',
    title: 'metrics.loopLag',
    help: 'metrics.loopLag.help',
    unit: 'duration',
    source: memberSource('loopLag', 'highest'),
  },
];

/** By chart name: another source, or null if the engine does not measure it. */
const engineSources = byImplementation<Readonly<Record<string, MemberChart | null>>>({
  embedded: {},
  zookeeper: {
    fsync: memberSource('fsyncTypical', 'highest'),
    forwarded: null,
    log: null,
    cpu: null,
    memory: null,
    loopLag: null,
  },
});

export function chartsOf(engine: EngineName): readonly MetricChart[] {
  return metricCharts.flatMap((chart) => {
    const source = engineSources[engine][chart.name];
    return source === null ? [] : [source === undefined ? chart : { ...chart, source }];
  });
}
