/**
 * Health rule for wall-clock skew. Report latency makes a clock appear to be behind, so the rule uses the
 * largest recent offset, which belongs to the fastest report.
 */
import type { Judge } from './judge.ts';

const offsetMinMs = 1_000;
const windowMs = 4_000;
const samplesMin = 4;

interface Sample {
  /** When the report was received. */
  readonly atMs: number;
  readonly offsetMs: number;
}
type Samples = ReadonlyMap<number, readonly Sample[]>;

export const clocks: Judge<Samples> = {
  start: new Map(),
  remember: (before, { reporting }) =>
    new Map(
      reporting.map(({ id, atMs, report }) => {
        const known = (before.get(id) ?? []).filter((sample) => atMs - sample.atMs < windowMs);
        if (known.at(-1)?.atMs === atMs) return [id, known];
        return [id, [...known, { atMs, offsetMs: report.wallMs - atMs }]];
      }),
    ),
  reasons: ({ reporting }, samples) =>
    reporting.flatMap(({ id }) => {
      const known = samples.get(id) ?? [];
      const offsetMs = Math.round(Math.max(...known.map((sample) => sample.offsetMs)));
      // Clear the finding as soon as the clock is corrected.
      const isOffNow = Math.abs(known.at(-1)?.offsetMs ?? 0) >= offsetMinMs;
      const isOff = known.length >= samplesMin && isOffNow && Math.abs(offsetMs) >= offsetMinMs;
      return isOff ? [{ kind: 'clockOff', member: id, offsetMs }] : [];
    }),
};
