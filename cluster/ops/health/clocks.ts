/**
 * Members whose wall clock is wrong. Each tells its own in its reports; a report takes its time, which makes the
 * clock look late, so the promptest of the last ones counts.
 */
import type { Judge } from './judge.ts';

/** A clock may be off by less: nobody would notice. */
const offsetMinMs = 1_000;
/** Reports that are looked at, and how many there must be. */
const windowMs = 4_000;
const samplesMin = 4;

interface Sample {
  /** When the report came. */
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
      // One that was set right is right at once.
      const isOffNow = Math.abs(known.at(-1)?.offsetMs ?? 0) >= offsetMinMs;
      const isOff = known.length >= samplesMin && isOffNow && Math.abs(offsetMs) >= offsetMinMs;
      return isOff ? [{ kind: 'clockOff', member: id, offsetMs }] : [];
    }),
};
