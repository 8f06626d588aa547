/** Metric history with the server's retention. Samples are stored in blocks and joined for rendering. */
import {
  type MetricBlock,
  type MetricColumn,
  metricCoarseSamplesKept,
  metricCoarseStepMs,
  metricEventsKept,
  metricSamplesKept,
  metricStepMs,
} from '../../cluster/api/metrics.ts';
import type { TimelineEvent } from '../../cluster/api/timeline.ts';
import type { Action } from './action.ts';

export interface MetricsState {
  /** Per-second samples, oldest first. */
  readonly seconds: readonly MetricBlock[];
  /** One day of downsampled history. */
  readonly coarse: readonly MetricBlock[];
  /** Chart annotations, oldest first. */
  readonly events: readonly TimelineEvent[];
  /** False until the first update. */
  readonly isKnown: boolean;
}

export const initialMetrics: MetricsState = { seconds: [], coarse: [], events: [], isKnown: false };

/** Limits how much is copied when a sample is appended. */
const blockSamplesMax = 120;

export function reduceMetrics(state: MetricsState, action: Action): MetricsState {
  if (action.kind !== 'metrics.replaced' && action.kind !== 'metrics.continued') return state;
  const known = action.kind === 'metrics.replaced' ? initialMetrics : state;
  const { blocks, events } = action.news;
  const last = known.events.at(-1)?.sequence ?? 0;
  const fresh = events.filter(({ sequence }) => sequence > last);
  return {
    seconds: blocks.filter(({ stepMs }) => stepMs === metricStepMs).reduce(withBlock, known.seconds),
    coarse: blocks.filter(({ stepMs }) => stepMs === metricCoarseStepMs).reduce(withBlock, known.coarse),
    events: fresh.length === 0 ? known.events : [...known.events, ...fresh].slice(-metricEventsKept),
    isKnown: true,
  };
}

function withBlock(blocks: readonly MetricBlock[], block: MetricBlock): readonly MetricBlock[] {
  const last = blocks.at(-1);
  if (last === undefined || startOf(block) < startOf(last)) {
    // History is backfilled newest first.
    return [...blocks, block].sort((one, other) => startOf(one) - startOf(other));
  }
  const grown =
    last.timesMs.length + block.timesMs.length <= blockSamplesMax
      ? [...blocks.slice(0, -1), joined(last, block)]
      : [...blocks, block];
  const kept = block.stepMs === metricStepMs ? metricSamplesKept : metricCoarseSamplesKept;
  const sinceMs = (block.timesMs.at(-1) ?? 0) - kept * block.stepMs;
  const isOver = (grown[0]?.timesMs.at(-1) ?? sinceMs) < sinceMs;
  return isOver ? grown.slice(1) : grown;
}

function startOf({ timesMs }: MetricBlock): number {
  return timesMs[0] ?? 0;
}

function joined(one: MetricBlock, next: MetricBlock): MetricBlock {
  const of = (block: MetricBlock, { member, metric }: MetricColumn) =>
    block.columns.find((column) => column.member === member && column.metric === metric)?.values ??
    block.timesMs.map(() => null);
  const only = next.columns.filter(
    ({ member, metric }) =>
      !one.columns.some((column) => column.member === member && column.metric === metric),
  );
  const columns = [...one.columns, ...only].map((column) => ({
    member: column.member,
    metric: column.metric,
    values: [...of(one, column), ...of(next, column)],
  }));
  return { stepMs: one.stepMs, timesMs: [...one.timesMs, ...next.timesMs], columns };
}
