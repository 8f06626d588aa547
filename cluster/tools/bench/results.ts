/** The readings of all runs as rows: both engines side by side, their ratio, and the budget. */
import type { ContestRun } from './contest.ts';
import type { Engine } from './engine.ts';
import { type Budget, budgets, lostBudget, type Reading, rowKey } from './rows.ts';
import { median, type Summary, summarise } from './samples.ts';
import type { Usage } from './usage.ts';

export interface ResultRow extends Pick<Reading, 'subject' | 'metric'> {
  readonly muster: Summary;
  readonly zookeeper: Summary | null;
  /** Muster's value over ZooKeeper's, run by run; null without ZooKeeper. */
  readonly ratio: Summary | null;
  readonly budget: Budget | null;
  /** Null without a budget, and where it is a ratio that cannot be had here. */
  readonly met: boolean | null;
  /** Of Muster, in the run in which its members got the median of the processors. */
  readonly usage: Usage | null;
  /** The median, in the runs of both. */
  readonly busyShare: number;
}

/** One for each subject and metric that Muster has. */
export function resultRows(runs: readonly ContestRun[]): readonly ResultRow[] {
  const rows = new Map<string, Pick<Reading, 'subject' | 'metric'>>();
  for (const { engine, readings } of runs)
    if (engine === 'muster') for (const reading of readings) rows.set(rowKey(reading), reading);
  return [...rows.values()].map((row) => resultRow(runs, row));
}

function resultRow(
  runs: readonly ContestRun[],
  { subject, metric }: Pick<Reading, 'subject' | 'metric'>,
): ResultRow {
  const key = rowKey({ subject, metric });
  const valuesOf = (engine: Engine['name']): ReadonlyMap<number, number> =>
    new Map(
      runs
        .filter((run) => run.engine === engine)
        .flatMap(({ run, readings }) =>
          readings.filter((reading) => rowKey(reading) === key).map(({ value }) => [run, value]),
        ),
    );
  const ours = valuesOf('muster');
  const theirs = valuesOf('zookeeper');
  const ratios = [...ours].flatMap(([run, value]) => {
    const other = theirs.get(run);
    // Nothing over nothing says nothing.
    return other === undefined || other === 0 ? [] : [value / other];
  });
  const muster = summarise([...ours.values()]);
  const ratio = ratios.length === 0 ? null : summarise(ratios);
  const budget = budgets.get(key) ?? (metric === 'lost' ? lostBudget : null);
  return {
    subject,
    metric,
    muster,
    zookeeper: theirs.size === 0 ? null : summarise([...theirs.values()]),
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

/** Null where there is nothing to compare with, and no other bound. */
function isMet(
  { max, ratioMin = 0, ratioMax = Number.POSITIVE_INFINITY }: Budget,
  { value, ratio }: { readonly value: number; readonly ratio: number | null },
): boolean | null {
  if (max === undefined && ratio === null) return null;
  const isWithin = max === undefined || value <= max;
  return isWithin && (ratio === null || (ratio >= ratioMin && ratio <= ratioMax));
}

function usageOf(runs: readonly ContestRun[], subject: string): Usage | null {
  const usages = runs
    .filter(({ engine, readings }) => engine === 'muster' && readings.some((one) => one.subject === subject))
    .flatMap(({ usage }) => (usage === undefined ? [] : [usage]))
    .sort((a, b) => a.members - b.members);
  return usages[Math.floor(usages.length / 2)] ?? null;
}
