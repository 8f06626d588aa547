/** Metric history with the server's retention. Samples are stored in blocks and joined for rendering. */

import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import {
  type MetricBlock,
  type MetricColumn,
  metricCoarseSamplesKept,
  metricCoarseStepMs,
  metricEventsKept,
  metricSamplesKept,
  metricStepMs,
} from '#api/history/metrics.ts';
import type { Action } from './action.ts';

export interface MetricsState {
  /** Per-second samples, oldest first. */
  readonly seconds: readonly MetricBlock[];
  /** One day of downsampled history. */
  readonly coarse: readonly MetricBlock[];
  /** Chart annotations, oldest first. */
  readonly events: readonly EnsembleEvent[];
  /** False until the first update. */
  readonly isLoaded: boolean;
}

export const initialMetrics: MetricsState = { seconds: [], coarse: [], events: [], isLoaded: false };

/** Limits how much is copied when a sample is appended. */
const blockSamplesMax = 120;

export function reduceMetrics(state: MetricsState, action: Action): MetricsState {
  if (action.kind !== 'metrics.replaced' && action.kind !== 'metrics.continued') return state;
  const previous = action.kind === 'metrics.replaced' ? initialMetrics : state;
  const { blocks, events } = action.update;
  const last = previous.events.at(-1)?.sequence ?? 0;
  const fresh = events.filter(({ sequence }) => sequence > last);
  return {
    seconds: blocks.filter(({ stepMs }) => stepMs === metricStepMs).reduce(withBlock, previous.seconds),
    coarse: blocks.filter(({ stepMs }) => stepMs === metricCoarseStepMs).reduce(withBlock, previous.coarse),
    events: fresh.length === 0 ? previous.events : [...previous.events, ...fresh].slice(-metricEventsKept),
    isLoaded: true,
  };
}

function withBlock(blocks: readonly MetricBlock[], block: MetricBlock): readonly MetricBlock[] {
  const last = blocks.at(-1);
  if (last === undefined || startOf(block) < startOf(last)) {
    // History is backfilled newest first.
    return [...blocks, block].sort((a, b) => startOf(a) - startOf(b));
  }
  const grown =
    last.timesMs.length + block.timesMs.length <= blockSamplesMax
      ? [...blocks.slice(0, -1), concatBlocks(last, block)]
      : [...blocks, block];
  const retainedSamples = block.stepMs === metricStepMs ? metricSamplesKept : metricCoarseSamplesKept;
  const sinceMs = (block.timesMs.at(-1) ?? 0) - retainedSamples * block.stepMs;
  const isExpired = (grown[0]?.timesMs.at(-1) ?? sinceMs) < sinceMs;
  return isExpired ? grown.slice(1) : grown;
}

function startOf({ timesMs }: MetricBlock): number {
  return timesMs[0] ?? 0;
}

function concatBlocks(first: MetricBlock, next: MetricBlock): MetricBlock {
  const valuesOf = (block: MetricBlock, { member, metric }: MetricColumn) =>
    block.columns.find((column) => column.member === member && column.metric === metric)?.values ??
    block.timesMs.map(() => null);
  const newColumns = next.columns.filter(
    ({ member, metric }) =>
      !first.columns.some((column) => column.member === member && column.metric === metric),
  );
  const columns = [...first.columns, ...newColumns].map((column) => ({
    member: column.member,
    metric: column.metric,
    values: [...valuesOf(first, column), ...valuesOf(next, column)],
  }));
  return { stepMs: first.stepMs, timesMs: [...first.timesMs, ...next.timesMs], columns };
}
