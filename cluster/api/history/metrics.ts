/** Schemas for the time series of the members, the workload and the recorded requests. */
import { z } from 'zod';
import { ensembleEvent } from './ensemble-event.ts';

/** Durations are in milliseconds, sizes in bytes, and rates per second. */
export const memberMetrics = [
  'requests',
  /** Received packets. Only remote servers report them. */
  'packets',
  'entries',
  'readP50',
  'readP99',
  'readP999',
  'writeP50',
  'writeP99',
  'writeP999',
  'fsyncTypical',
  'fsyncP99',
  /** `outstanding` counts pending requests forwarded to the leader; `unanswered`, pending client requests. */
  'outstanding',
  'unanswered',
  'term',
  'lag',
  'connections',
  'sessions',
  'watches',
  'znodes',
  'bytesIn',
  'bytesOut',
  'logBytes',
  /** Percent of one core. */
  'cpu',
  'memory',
  'loopLag',
] as const;
export type MemberMetric = (typeof memberMetrics)[number];

/** Aggregated over all workload clients. */
export const clientMetrics = [
  'clientWrites',
  'clientReads',
  /** Operations that failed or have no known outcome. */
  'clientFailures',
  'clientWriteP50',
  'clientWriteP99',
  'clientWriteP999',
  'clientReadP50',
  'clientReadP99',
  'clientReadP999',
] as const;
export type ClientMetric = (typeof clientMetrics)[number];

/** From the record of requests of a local ensemble, without those of the console. */
export const operationMetrics = [
  'getData',
  'getChildren',
  'exists',
  'create',
  'setData',
  'delete',
  'multi',
  'otherOperations',
] as const;
export const errorMetrics = [
  'noNode',
  'nodeExists',
  'badVersion',
  'noAuth',
  'noReply',
  'otherErrors',
] as const;
export type RequestMetric = (typeof operationMetrics)[number] | (typeof errorMetrics)[number];
export type Metric = MemberMetric | ClientMetric | RequestMetric;

/** One value per timestamp of the block; null marks a missing sample. */
const metricColumn = z.object({
  /** Null for the metrics of the workload and of the recorded requests. */
  member: z.number().nullable(),
  metric: z.enum([...memberMetrics, ...clientMetrics, ...operationMetrics, ...errorMetrics]),
  values: z.array(z.number().nullable()),
});
export type MetricColumn = z.infer<typeof metricColumn>;

/** Consecutive samples. Metrics without any value have no column. */
export const metricBlock = z.object({
  /** `metricStepMs` or `metricCoarseStepMs`. */
  stepMs: z.number(),
  /** The wall-clock end time of each sample, ascending. */
  timesMs: z.array(z.number()),
  columns: z.array(metricColumn),
});
export type MetricBlock = z.infer<typeof metricBlock>;

export const metricStepMs = 1_000;
export const metricCoarseStepMs = 30_000;
/** One hour of fine samples and one day of coarse samples. */
export const metricSamplesKept = 3_600;
export const metricCoarseSamplesKept = 2_880;

/** The number of retained chart annotations, such as elections, restarts and faults. */
export const metricEventsKept = 1_000;

/** Each block is sent once, in any order. `events` are appended to those already sent. */
export const metricUpdate = z.object({ blocks: z.array(metricBlock), events: z.array(ensembleEvent) });
export type MetricUpdate = z.infer<typeof metricUpdate>;
