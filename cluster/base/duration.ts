/** The syntax of durations in options and drill files: `500ms`, `30s`, `2m` or `2min`, `1.5h`, `1d`. */

export const durationPattern = /^([0-9]{1,9}(?:\.[0-9]{1,3})?) ?(ms|s|m|min|h|d)$/;
const unitMs: Readonly<Record<string, number>> = {
  ms: 1,
  s: 1_000,
  m: 60_000,
  min: 60_000,
  h: 3_600_000,
  d: 86_400_000,
};

export function parseDurationMs(text: string): number | null {
  const [, count, unit = ''] = durationPattern.exec(text) ?? [];
  const factor = unitMs[unit];
  return factor === undefined ? null : Math.round(Number(count) * factor);
}
