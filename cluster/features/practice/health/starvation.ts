/** Health rule for CPU or memory starvation: one member has far more event loop lag than the others. */
import type { HealthRule } from './rule.ts';

/** Lag must reach this minimum and `lagFactor` times the lowest lag of the other members. */
const lagMinMs = 50;
const lagFactor = 5;
/** About four seconds of reports. */
const samplesMax = 20;
const samplesMin = 10;

interface Sample {
  readonly atMs: number;
  readonly lagMs: number;
}
type Samples = ReadonlyMap<number, readonly Sample[]>;

export const starvationRule: HealthRule<Samples> = {
  initialState: new Map(),
  nextState: (before, { reporting }) =>
    new Map(
      reporting.map(({ id, atMs, report }) => {
        const previous = before.get(id) ?? [];
        if (previous.at(-1)?.atMs === atMs) return [id, previous];
        return [id, [...previous, { atMs, lagMs: report.loopLagMs }].slice(-samplesMax)];
      }),
    ),
  reasons: ({ reporting }, samples) => {
    const medians = reporting.flatMap(({ id }) => {
      const lagMs = median(samples.get(id) ?? []);
      return lagMs === null ? [] : [{ id, lagMs }];
    });
    return medians.flatMap(({ id, lagMs }) => {
      const others = medians.filter((other) => other.id !== id).map((other) => other.lagMs);
      const othersMs = Math.min(...others);
      if (others.length === 0 || lagMs < Math.max(lagMinMs, lagFactor * othersMs)) return [];
      return [{ kind: 'starved', member: id, loopLagMs: Math.round(lagMs), othersMs: Math.round(othersMs) }];
    });
  },
};

/** Null if there are too few samples. */
function median(samples: readonly Sample[]): number | null {
  if (samples.length < samplesMin) return null;
  const sorted = samples.map(({ lagMs }) => lagMs).sort((a, b) => a - b);
  return sorted[Math.floor(sorted.length / 2)] ?? null;
}
