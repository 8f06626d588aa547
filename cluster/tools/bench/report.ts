/** The results as a Markdown file with a picture beside it. */
import { writeFileSync } from 'node:fs';
import { availableParallelism, cpus, totalmem } from 'node:os';
import { basename } from 'node:path';
import { renderPlot } from './plot.ts';
import type { ResultRow } from './results.ts';
import { cellsOf, headings } from './words.ts';

/** Writes `file`, which ends in .md, and the picture under the same name with .svg. */
export function writeReport(
  file: string,
  { rows, notes }: { readonly rows: readonly ResultRow[]; readonly notes: readonly string[] },
): void {
  const plot = renderPlot(rows);
  const picture = file.replace(/\.md$/, '.svg');
  if (plot !== null) writeFileSync(picture, plot);
  const line = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;
  const text = [
    '# Muster beside Apache ZooKeeper',
    '',
    `Three members each, in turns on one machine: ${machine()}. Ratios are Muster's value over ZooKeeper's, run by run. Only they carry over to another machine.`,
    '',
    ...(plot === null ? [] : [`![Ratios of Muster to ZooKeeper](${basename(picture)})`, '']),
    line(headings),
    line(headings.map(() => '---')),
    ...rows.map((row) => line(cellsOf(row))),
    '',
    ...notes.map((note) => `* ${note}`),
    '',
  ];
  writeFileSync(file, text.join('\n'));
}

function machine(): string {
  const gigabytes = Math.round(totalmem() / 1e9);
  return `${availableParallelism()} processors (${cpus()[0]?.model ?? 'unknown'}), ${gigabytes} GB, ${process.platform}, Node ${process.versions.node}`;
}
