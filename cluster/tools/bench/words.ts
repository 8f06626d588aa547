/** Results in words: cells of the table, budgets, and what stands in the way of a missed one. */
import { availableParallelism } from 'node:os';
import type { LoadProfile } from './contest.ts';
import type { ResultRow } from './results.ts';
import { type Budget, metrics } from './rows.ts';
import type { Summary } from './samples.ts';

/** From here on the processors are what everything waits for. */
const busyShareMin = 0.85;

export const headings: readonly string[] = [
  'what',
  '',
  'Muster',
  'min–max',
  'ZooKeeper',
  'min–max',
  'ratio',
  'min–max',
  'budget',
  '',
];

export function cellsOf(row: ResultRow): readonly string[] {
  const { subject, metric, muster, zookeeper, ratio, budget, met } = row;
  const { text, unit } = metrics[metric];
  return [
    subject,
    text,
    `${figure(muster.median)} ${unit}`.trimEnd(),
    range(muster),
    zookeeper === null ? '' : `${figure(zookeeper.median)} ${unit}`.trimEnd(),
    zookeeper === null ? '' : range(zookeeper),
    ratio === null ? '' : figure(ratio.median),
    ratio === null ? '' : range(ratio),
    budget === null ? '' : budgetText(budget, unit),
    met === null ? '' : met ? 'met' : 'MISSED',
  ];
}

/** One line for each missed budget. */
export function obstacles(rows: readonly ResultRow[]): readonly string[] {
  return rows
    .filter(({ met }) => met === false)
    .map((row) => `Missed: ${row.subject}, ${metrics[row.metric].text}. ${obstacle(row)}`);
}

/** Whether the load generator, or somebody else on this machine, may have been what was measured. */
export function trust(rows: readonly ResultRow[], instantPerSecond: number | null): readonly string[] {
  const loads = rows.filter(({ metric, usage }) => metric === 'throughput' && usage !== null);
  const busiest = maxBy(loads, ({ usage }) => usage?.generator ?? 0);
  const fastest = maxBy(loads, ({ muster }) => muster.median);
  const disturbed = maxBy(loads, ({ usage }) => usage?.others ?? 0);
  if (busiest === null || fastest === null || disturbed === null) return [];
  return [
    `The load generator used most of its processor for "${busiest.subject}": ${percent(busiest.usage?.generator ?? 0)}.`,
    ...(instantPerSecond === null
      ? []
      : [
          `From a server that answers at once it takes ${figure(instantPerSecond)} answers/s; the fastest load, "${fastest.subject}", gave ${figure(fastest.muster.median)}.`,
        ]),
    `Other programs used up to ${(disturbed.usage?.others ?? 0).toFixed(1)} of ${availableParallelism()} processors meanwhile. They spoil rates and times, and CPU per million least.`,
  ];
}

/** Functions by their own share of the leader's time. */
export function profileLine({ text, lines }: LoadProfile): string {
  const shares = lines.map(({ name, share }) => `${name} ${percent(share)}`);
  return `Where Muster's leader spent its time, "${text}": ${shares.join(', ')}.`;
}

export function figure(value: number): string {
  if (value >= 1_000) return Math.round(value).toLocaleString('en');
  return value < 10 && !Number.isInteger(value) ? value.toFixed(2) : value.toFixed(0);
}

function obstacle({ metric, usage, busyShare, muster, zookeeper }: ResultRow): string {
  if (metrics[metric].unit === 'MB') {
    const beside = zookeeper === null ? '' : `, one of ZooKeeper ${figure(zookeeper.median)} MB`;
    return `A member holds ${figure(muster.median)} MB${beside}.`;
  }
  const busy = `This machine was ${percent(busyShare)} busy`;
  const cause =
    busyShare > busyShareMin
      ? 'processor time was the limit'
      : 'the limit was waiting: for the disk, for timers, for other members';
  if (usage === null) return `${busy}: ${cause}.`;
  const { members, generator, others } = usage;
  const shares = `the members had ${members.toFixed(1)} processors, the load generator ${generator.toFixed(1)}, other programs ${others.toFixed(1)}`;
  return `${busy} (${shares}): ${cause}.`;
}

function budgetText({ max, ratioMin, ratioMax }: Budget, unit: string): string {
  return [
    ...(max === undefined ? [] : [`≤ ${figure(max)} ${unit}`.trimEnd()]),
    ...(ratioMin === undefined ? [] : [`≥ ${figure(ratioMin)} ×`]),
    ...(ratioMax === undefined ? [] : [`≤ ${figure(ratioMax)} ×`]),
  ].join(', ');
}

function range({ min, max }: Summary): string {
  return `${figure(min)}–${figure(max)}`;
}

function percent(share: number): string {
  return `${Math.round(share * 100)} %`;
}

function maxBy<Item>(items: readonly Item[], value: (item: Item) => number): Item | null {
  return items.reduce<Item | null>(
    (most, item) => (most === null || value(item) > value(most) ? item : most),
    null,
  );
}
