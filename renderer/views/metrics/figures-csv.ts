/** Exports charts as CSV (RFC 4180), with one row per sample and one column per series. */
import { type ChartContent, indexAt, type TimeRange } from '../../ui/chart-parts.ts';

export interface NamedChart extends Pick<ChartContent, 'timesMs' | 'lines'> {
  readonly title: string;
  /** Unit for the column header, such as `ms`. Values are plain numbers. */
  readonly unitName: string;
}

/** Timestamps are in UTC. */
export function figuresCsv(charts: readonly NamedChart[], { fromMs, toMs }: TimeRange): string {
  const timesMs = charts[0]?.timesMs ?? [];
  const heads = charts.flatMap(({ title, unitName, lines }) =>
    lines.map(({ label }) => `${title}, ${label}${unitName === '' ? '' : ` (${unitName})`}`),
  );
  const rows = [['time', ...heads].map(quoted).join()];
  const last = indexAt(timesMs, toMs);
  for (let at = indexAt(timesMs, fromMs - 1) + 1; at <= last; at += 1) {
    const values = charts.flatMap(({ lines }) => lines.map((line) => String(line.values[at] ?? '')));
    rows.push([new Date(timesMs[at] ?? 0).toISOString(), ...values].join());
  }
  return `${rows.join('\r\n')}\r\n`;
}

function quoted(text: string): string {
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
