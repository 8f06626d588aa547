/** Aggregates the runs into rows with both engines' values, their ratio and the budget. */

import type { Engine } from './engine.ts';
import {
  type Budget,
  budgets,
  comparedMetrics,
  lostBudget,
  paxosBudgets,
  type Reading,
  rowKey,
} from './metrics.ts';
import type { BenchmarkRun } from './runner.ts';
import { median, type Summary, summarise } from './samples.ts';
import type { Usage } from './usage.ts';

export interface ResultRow extends Pick<Reading, 'subject' | 'metric'> {
  readonly muster: Summary;
  readonly zookeeper: Summary | null;
  /** Present instead when Paxos is compared with Raft. */
  readonly raft?: Summary;
  /** Muster's median divided by the baseline's, with the range of the per-run ratios. Null without a baseline. */
  readonly ratio: Summary | null;
  readonly budget: Budget | null;
  /** Null if there is no budget, or it depends only on an unavailable ratio. */
  readonly met: boolean | null;
  /** CPU usage in the Muster run with the median member usage. */
  readonly usage: Usage | null;
  /** Median CPU utilization of the machine across both engines' runs. */
  readonly busyShare: number;
}

/** Returns one row per subject and metric measured for Muster. */
export function resultRows(runs: readonly BenchmarkRun[]): readonly ResultRow[] {
  const rows = new Map<string, Pick<Reading, 'subject' | 'metric'>>();
  for (const { engine, readings } of runs)
    if (engine === 'muster') for (const reading of readings) rows.set(rowKey(reading), reading);
  return [...rows.values()].map((row) => resultRow(runs, row));
}

function resultRow(
  runs: readonly BenchmarkRun[],
  { subject, metric }: Pick<Reading, 'subject' | 'metric'>,
): ResultRow {
  const key = rowKey({ subject, metric });
  const valuesOf = (engine: Engine['name'], wanted = key): ReadonlyMap<number, number> =>
    new Map(
      runs
        .filter((run) => run.engine === engine)
        .flatMap(({ run, readings }) =>
          readings.filter((reading) => rowKey(reading) === wanted).map(({ value }) => [run, value]),
        ),
    );
  const ours = valuesOf('muster');
  const isPaxos = runs.some(({ engine }) => engine === 'raft');
  const baselineKey = rowKey({ subject, metric: comparedMetrics[metric] ?? metric });
  const theirs = valuesOf(isPaxos ? 'raft' : 'zookeeper', baselineKey);
  const baseline = theirs.size === 0 ? null : summarise([...theirs.values()]);
  const ratios = [...ours].flatMap(([run, value]) => {
    const other = theirs.get(run);
    return other === undefined || other === 0 ? [] : [value / other];
  });
  const muster = summarise([...ours.values()]);
  const ratio =
    ratios.length === 0 || baseline === null || baseline.median === 0
      ? null
      : { ...summarise(ratios), median: muster.median / baseline.median };
  const budget = (isPaxos ? paxosBudgets : budgets).get(key) ?? (metric === 'lost' ? lostBudget : null);
  return {
    subject,
    metric,
    muster,
    zookeeper: isPaxos ? null : baseline,
    ...(isPaxos && baseline !== null ? { raft: baseline } : {}),
    ratio,
    budget,
    met: budget === null ? null : isMet(budget, { value: muster.median, ratio: ratio?.median ?? null }),
    usage: usageOf(runs, subject),
    busyShare: median(
      runs
        .filter(({ readings }) => readings.some((reading) => rowKey(reading) === key))
        .map((run) => run.busyShare),
    ),
  };
}

/** Returns null if no limit can be evaluated. */
function isMet(
  { min, max, ratioMin = 0, ratioMax = Number.POSITIVE_INFINITY }: Budget,
  { value, ratio }: { readonly value: number; readonly ratio: number | null },
): boolean | null {
  if ((min ?? max) === undefined && ratio === null) return null;
  const isWithin = (min === undefined || value >= min) && (max === undefined || value <= max);
  return isWithin && (ratio === null || (ratio >= ratioMin && ratio <= ratioMax));
}

function usageOf(runs: readonly BenchmarkRun[], subject: string): Usage | null {
  const usages = runs
    .filter(
      ({ engine, readings }) =>
        engine === 'muster' && readings.some((reading) => reading.subject === subject),
    )
    .flatMap(({ usage }) => (usage === undefined ? [] : [usage]))
    .sort((a, b) => a.members - b.members);
  return usages[Math.floor(usages.length / 2)] ?? null;
}
