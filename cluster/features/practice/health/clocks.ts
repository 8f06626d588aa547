/**
 * Health rule for wall-clock skew. Report latency makes a clock appear to be behind, so the rule uses the
 * largest recent offset, which belongs to the fastest report.
 */

import type { HealthRule } from './rule.ts';

const offsetMinMs = 1_000;
const windowMs = 4_000;
const samplesMin = 4;

interface Sample {
  /** When the report was received. */
  readonly atMs: number;
  readonly offsetMs: number;
}
type Samples = ReadonlyMap<number, readonly Sample[]>;

export const clockSkewRule: HealthRule<Samples> = {
  initialState: new Map(),
  nextState: (before, { reporting }) =>
    new Map(
      reporting.map(({ id, atMs, report }) => {
        const recent = (before.get(id) ?? []).filter((sample) => atMs - sample.atMs < windowMs);
        if (recent.at(-1)?.atMs === atMs) return [id, recent];
        return [id, [...recent, { atMs, offsetMs: report.wallMs - atMs }]];
      }),
    ),
  reasons: ({ reporting }, samples) =>
    reporting.flatMap(({ id }) => {
      const recent = samples.get(id) ?? [];
      const offsetMs = Math.round(Math.max(...recent.map((sample) => sample.offsetMs)));
      // Clear the finding as soon as the clock is corrected.
      const isSkewedNow = Math.abs(recent.at(-1)?.offsetMs ?? 0) >= offsetMinMs;
      const isSkewed = recent.length >= samplesMin && isSkewedNow && Math.abs(offsetMs) >= offsetMinMs;
      return isSkewed ? [{ kind: 'clockSkew', member: id, offsetMs }] : [];
    }),
};
