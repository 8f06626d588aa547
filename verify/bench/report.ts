/** Writes the results as a Markdown report with an SVG plot. */
import { writeFileSync } from 'node:fs';
import { availableParallelism, cpus, totalmem } from 'node:os';
import { basename } from 'node:path';
import { formatCells, headings } from './format.ts';
import { renderPlot } from './plot.ts';
import type { ResultRow } from './results.ts';

/** `file` must end in .md. The plot gets the same name with .svg. */
export function writeReport(
  file: string,
  { rows, notes }: { readonly rows: readonly ResultRow[]; readonly notes: readonly string[] },
): void {
  const plot = renderPlot(rows);
  const plotFile = file.replace(/\.md$/, '.svg');
  if (plot !== null) writeFileSync(plotFile, plot);
  const line = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;
  const text = [
    '# Muster compared with Apache ZooKeeper',
    '',
    `Three members each, run alternately on one machine: ${describeMachine()}. ` +
      `Each ratio is Muster's median divided by ZooKeeper's. Absolute values are specific to this machine.`,
    '',
    ...(plot === null ? [] : [`![Ratios of Muster to ZooKeeper](${basename(plotFile)})`, '']),
    line(headings),
    line(headings.map(() => '---')),
    ...rows.map((row) => line(formatCells(row))),
    '',
    ...notes.map((note) => `* ${note}`),
    '',
  ];
  writeFileSync(file, text.join('\n'));
}

function describeMachine(): string {
  const gigabytes = Math.round(totalmem() / 1e9);
  return `${availableParallelism()} processors (${cpus()[0]?.model ?? 'unknown'}), ${gigabytes} GB, ${process.platform}, Node ${process.versions.node}`;
}
