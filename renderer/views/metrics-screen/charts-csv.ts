/** Exports charts as CSV (RFC 4180), with one row per sample and one column per series. */
import { type ChartContent, indexAt, type TimeRange } from '#renderer/ui/chart-model.ts';

export interface NamedChart extends Pick<ChartContent, 'timesMs' | 'lines'> {
  readonly title: string;
  /** Unit for the column header, such as `ms`. Values are plain numbers. */
  readonly unitName: string;
}

/** Timestamps are in UTC. */
export function chartsToCsv(charts: readonly NamedChart[], { fromMs, toMs }: TimeRange): string {
  const timesMs = charts[0]?.timesMs ?? [];
  const headers = charts.flatMap(({ title, unitName, lines }) =>
    lines.map(({ label }) => `${title}, ${label}${unitName === '' ? '' : ` (${unitName})`}`),
  );
  const rows = [['time', ...headers].map(escapeField).join()];
  const last = indexAt(timesMs, toMs);
  for (let index = indexAt(timesMs, fromMs - 1) + 1; index <= last; index += 1) {
    const values = charts.flatMap(({ lines }) => lines.map((line) => String(line.values[index] ?? '')));
    rows.push([new Date(timesMs[index] ?? 0).toISOString(), ...values].join());
  }
  return `${rows.join('\r\n')}\r\n`;
}

function escapeField(text: string): string {
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
