/** Formats benchmark results as table cells and explanatory notes. */
import { availableParallelism } from 'node:os';
import type { LoadProfile } from './contest.ts';
import type { ResultRow } from './results.ts';
import { type Budget, metrics } from './rows.ts';
import type { Summary } from './samples.ts';

/** Above this utilization, a run counts as CPU-bound. */
const busyShareMin = 0.85;

export const headings: readonly string[] = [
  'benchmark',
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

export function obstacles(rows: readonly ResultRow[]): readonly string[] {
  return rows
    .filter(({ met }) => met === false)
    .map((row) => `Missed: ${row.subject}, ${metrics[row.metric].text}. ${obstacle(row)}`);
}

/** Notes on whether the load generator or other processes may have limited the results. */
export function trust(rows: readonly ResultRow[], instantPerSecond: number | null): readonly string[] {
  const loads = rows.filter(({ metric, usage }) => metric === 'throughput' && usage !== null);
  const busiest = maxBy(loads, ({ usage }) => usage?.generator ?? 0);
  const fastest = maxBy(loads, ({ muster }) => muster.median);
  const disturbed = maxBy(loads, ({ usage }) => usage?.others ?? 0);
  if (busiest === null || fastest === null || disturbed === null) return [];
  return [
    `Peak load generator CPU: ${percent(busiest.usage?.generator ?? 0)} of one core ("${busiest.subject}").`,
    ...(instantPerSecond === null
      ? []
      : [
          `The generator reaches ${figure(instantPerSecond)} responses/s against a no-op server; the fastest load, "${fastest.subject}", reached ${figure(fastest.muster.median)}.`,
        ]),
    `Other processes used up to ${(disturbed.usage?.others ?? 0).toFixed(1)} of ${availableParallelism()} cores. This affects throughput and latency more than CPU per million ops.`,
  ];
}

export function profileLine({ text, lines }: LoadProfile): string {
  const shares = lines.map(({ name, share }) => `${name} ${percent(share)}`);
  return `CPU profile of the Muster leader, "${text}": ${shares.join(', ')}.`;
}

export function figure(value: number): string {
  if (value >= 1_000) return Math.round(value).toLocaleString('en');
  return value < 10 && !Number.isInteger(value) ? value.toFixed(2) : value.toFixed(0);
}

function obstacle({ metric, usage, busyShare, muster, zookeeper }: ResultRow): string {
  if (metrics[metric].unit === 'MB') {
    const beside = zookeeper === null ? '' : ` (ZooKeeper: ${figure(zookeeper.median)} MB)`;
    return `A member uses ${figure(muster.median)} MB${beside}.`;
  }
  const busy = `CPU utilization was ${percent(busyShare)}`;
  const cause =
    busyShare > busyShareMin
      ? 'CPU-bound'
      : 'limited by disk, timers or other members';
  if (usage === null) return `${busy}: ${cause}.`;
  const { members, generator, others } = usage;
  const shares = `cores: members ${members.toFixed(1)}, load generator ${generator.toFixed(1)}, other processes ${others.toFixed(1)}`;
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
