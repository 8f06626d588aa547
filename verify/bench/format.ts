/** Formats benchmark results as table cells and explanatory notes. */
import { availableParallelism } from 'node:os';
import { type Budget, metrics } from './metrics.ts';
import type { ResultRow } from './results.ts';
import type { LoadProfile } from './runner.ts';
import type { Summary } from './samples.ts';

/** Above this utilization, a run counts as CPU-bound. */
const cpuBoundThreshold = 0.85;
/** A run also counts as CPU-bound if the members wait for a core for more than this share of the time. */
const waitingThreshold = 0.1;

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

export const paxosHeadings = headings
  .with(headings.indexOf('Muster'), 'Paxos')
  .with(headings.indexOf('ZooKeeper'), 'Raft');

export function formatCells(row: ResultRow): readonly string[] {
  const { subject, metric, muster, ratio, budget, met } = row;
  const baseline = row.raft ?? row.zookeeper;
  const { text, unit } = metrics[metric];
  return [
    subject,
    text,
    `${formatNumber(muster.median)} ${unit}`.trimEnd(),
    range(muster),
    baseline === null ? '' : `${formatNumber(baseline.median)} ${unit}`.trimEnd(),
    baseline === null ? '' : range(baseline),
    ratio === null ? '' : formatNumber(ratio.median),
    ratio === null ? '' : range(ratio),
    budget === null ? '' : budgetText(budget, unit),
    met === null ? '' : met ? 'met' : 'MISSED',
  ];
}

export function missedBudgetNotes(rows: readonly ResultRow[]): readonly string[] {
  return rows
    .filter(({ met }) => met === false)
    .map((row) =>
      [
        `Missed: ${row.subject}, ${metrics[row.metric].text}.`,
        describeBottleneck(row),
        ...describeMinimal(row, rows),
      ].join(' '),
    );
}

/** Reports whether the minimal servers met the budget of a paced load in the same runs. */
function describeMinimal({ subject, budget }: ResultRow, rows: readonly ResultRow[]): readonly string[] {
  const ratio = rows.find((row) => row.subject === subject && row.metric === 'minimalP99')?.ratio?.median;
  if (ratio === undefined || budget?.ratioMax === undefined) return [];
  const outcome = ratio > budget.ratioMax ? 'also missed' : 'met';
  return [`The minimal servers ${outcome} this budget, with a ratio of ${formatNumber(ratio)}.`];
}

/** Notes on whether the load generator or other processes may have limited the results. */
export function validityNotes(rows: readonly ResultRow[], generatorLimit: number | null): readonly string[] {
  const loads = rows.filter(({ metric, usage }) => metric === 'throughput' && usage !== null);
  const busiest = maxBy(loads, ({ usage }) => usage?.generator ?? 0);
  const fastest = maxBy(loads, ({ muster }) => muster.median);
  const noisiest = maxBy(loads, ({ usage }) => usage?.others ?? 0);
  if (busiest === null || fastest === null || noisiest === null) return [];
  return [
    `Peak load generator CPU: ${percent(busiest.usage?.generator ?? 0)} of one core ("${busiest.subject}").`,
    ...(generatorLimit === null
      ? []
      : [
          `The generator reaches ${formatNumber(generatorLimit)} responses/s against a no-op server; ` +
            `the fastest load, "${fastest.subject}", reached ${formatNumber(fastest.muster.median)}.`,
        ]),
    `Other processes used up to ${(noisiest.usage?.others ?? 0).toFixed(1)} of ${availableParallelism()} cores. ` +
      `This affects throughput and latency more than CPU per million ops.`,
  ];
}

export function profileLine({ text, lines }: LoadProfile): string {
  const shares = lines.map(({ name, share }) => `${name} ${percent(share)}`);
  return `CPU profile of the Muster leader, "${text}": ${shares.join(', ')}.`;
}

export function formatNumber(value: number): string {
  if (value >= 1_000) return Math.round(value).toLocaleString('en');
  return value < 10 && !Number.isInteger(value) ? value.toFixed(2) : value.toFixed(0);
}

function describeBottleneck({ metric, usage, busyShare, muster, zookeeper }: ResultRow): string {
  if (metrics[metric].unit === 'MB') {
    const comparison = zookeeper === null ? '' : ` (ZooKeeper: ${formatNumber(zookeeper.median)} MB)`;
    return `A member uses ${formatNumber(muster.median)} MB${comparison}.`;
  }
  const busy = `CPU utilization was ${percent(busyShare)}`;
  const waitingShare = usage?.waitingShare ?? Number.NaN;
  const isCpuBound = busyShare > cpuBoundThreshold || waitingShare > waitingThreshold;
  const cause = isCpuBound ? 'CPU-bound' : 'limited by disk, timers or other members';
  if (usage === null) return `${busy}: ${cause}.`;
  const { members, generator, others } = usage;
  const shares = `cores: members ${members.toFixed(1)}, load generator ${generator.toFixed(1)}, other processes ${others.toFixed(1)}`;
  const waiting = Number.isNaN(waitingShare)
    ? ''
    : `, and a member waited for a core ${percent(waitingShare)} of the time`;
  return `${busy} (${shares})${waiting}: ${cause}.`;
}

function budgetText({ min, max, ratioMin, ratioMax }: Budget, unit: string): string {
  return [
    ...(min === undefined ? [] : [`≥ ${formatNumber(min)} ${unit}`.trimEnd()]),
    ...(max === undefined ? [] : [`≤ ${formatNumber(max)} ${unit}`.trimEnd()]),
    ...(ratioMin === undefined ? [] : [`≥ ${formatNumber(ratioMin)} ×`]),
    ...(ratioMax === undefined ? [] : [`≤ ${formatNumber(ratioMax)} ×`]),
  ].join(', ');
}

function range({ min, max }: Summary): string {
  return `${formatNumber(min)}–${formatNumber(max)}`;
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
