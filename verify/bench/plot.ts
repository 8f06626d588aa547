/** Plots the Muster-to-ZooKeeper ratios as a self-contained SVG with light and dark styles. */

import { formatNumber } from './format.ts';
import { type Metric, metrics } from './metrics.ts';
import type { ResultRow } from './results.ts';

const rowHeight = 26;
const labelWidth = 330;
const plotWidth = 440;
const marginTop = 54;
const marginBottom = 34;
const marginRight = 70;

/** Each subject is plotted by the first of these metrics that it has. */
const preferredMetrics: readonly Metric[] = ['throughput', 'p50', 'duration', 'memory'];

const style = `
  text { font: 13px system-ui, sans-serif; fill: #1f2328; }
  .title { font-weight: 600; font-size: 15px; }
  .quiet { fill: #59636e; }
  .grid { stroke: #d1d9e0; }
  .even { stroke: #59636e; stroke-width: 1.5; }
  .range { stroke: #0969da; stroke-width: 3; stroke-opacity: .4; stroke-linecap: round; }
  .median { fill: #0969da; }
  .worse.range { stroke: #bc4c00; } .worse.median { fill: #bc4c00; }
  .ground { fill: #ffffff; }
  @media (prefers-color-scheme: dark) {
    text { fill: #e6edf3; } .quiet { fill: #9198a1; } .grid { stroke: #30363d; } .even { stroke: #9198a1; }
    .range { stroke: #4493f8; } .median { fill: #4493f8; }
    .worse.range { stroke: #db6d28; } .worse.median { fill: #db6d28; } .ground { fill: #0d1117; }
  }`;

/** Plots Muster's improvement factor over ZooKeeper. Returns null if there are no ratios. */
export function renderPlot(rows: readonly ResultRow[]): string | null {
  const bars = [...new Set(rows.map(({ subject }) => subject))].flatMap((subject) => barOf(rows, subject));
  if (bars.length === 0) return null;
  const most = Math.max(2, ...bars.flatMap(({ least, most: high }) => [high, 1 / least]));
  const decades = Math.ceil(Math.log10(most) * 2) / 2;
  const x = (factor: number): number => labelWidth + plotWidth * ((Math.log10(factor) / decades + 1) / 2);
  const height = marginTop + bars.length * rowHeight + marginBottom;
  const bottom = height - marginBottom;
  const ticks = [0.01, 0.1, 1, 2, 10, 100].filter((factor) => Math.abs(Math.log10(factor)) <= decades);
  const width = labelWidth + plotWidth + marginRight;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" width="${width}" height="${height}" role="img">`,
    '<title>Muster compared with Apache ZooKeeper</title>',
    `<style>${style}\n</style>`,
    `<rect class="ground" width="${width}" height="${height}"/>`,
    '<text class="title" x="12" y="24">Times better than Apache ZooKeeper: ratio of the medians, and range of the per-run ratios</text>',
    ...ticks.flatMap((factor) => [
      `<line class="${factor === 1 ? 'even' : 'grid'}" x1="${round(x(factor))}" x2="${round(x(factor))}" y1="${marginTop - 8}" y2="${bottom}"/>`,
      `<text class="quiet" text-anchor="middle" x="${round(x(factor))}" y="${bottom + 20}">${factor} ×</text>`,
    ]),
    ...bars.flatMap((bar, index) => drawBar(bar, { x, y: marginTop + (index + 0.5) * rowHeight })),
    '</svg>',
    '',
  ].join('\n');
}

interface Bar {
  readonly label: string;
  readonly least: number;
  readonly median: number;
  readonly most: number;
}

function barOf(rows: readonly ResultRow[], subject: string): readonly Bar[] {
  const subjectRows = rows.filter((row) => row.subject === subject);
  const metric = preferredMetrics.find((candidate) => subjectRows.some((row) => row.metric === candidate));
  const ratio = subjectRows.find((row) => row.metric === metric)?.ratio ?? null;
  if (metric === undefined || ratio === null) return [];
  const label = `${subject}, ${metrics[metric].text}`;
  const { min, median, max } = ratio;
  return metrics[metric].better === 'more'
    ? [{ label, least: min, median, most: max }]
    : [{ label, least: 1 / max, median: 1 / median, most: 1 / min }];
}

function drawBar(
  { label, least, median, most }: Bar,
  { x, y }: { readonly x: (factor: number) => number; readonly y: number },
): readonly string[] {
  const worse = median < 1 ? 'worse ' : '';
  return [
    `<text text-anchor="end" x="${labelWidth - 12}" y="${y + 4}">${label}</text>`,
    `<line class="${worse}range" x1="${round(x(least))}" x2="${round(x(most))}" y1="${y}" y2="${y}"/>`,
    `<circle class="${worse}median" cx="${round(x(median))}" cy="${y}" r="5"/>`,
    `<text class="quiet" x="${round(x(most) + 12)}" y="${y + 4}">${formatNumber(median)}</text>`,
  ];
}

function round(value: number): string {
  return value.toFixed(1);
}
