/** Health rule for election storms. */
import type { HealthRule } from './rule.ts';

/** New terms per window. A single leader failure takes one or two. */
const termsMin = 6;
const windowMs = 15_000;

interface TermSample {
  readonly term: number;
  readonly atMs: number;
}

/** Counts observed increases, not the difference in terms, so a member returning from an old term counts once. */
export const electionStormRule: HealthRule<readonly TermSample[]> = {
  initialState: [],
  nextState: (samples, { reporting, nowMs }) => {
    const term = Math.max(0, ...reporting.map(({ report }) => report.term));
    const recent = samples.filter(
      ({ atMs }, index) => nowMs - atMs < windowMs || index === samples.length - 1,
    );
    return term > (samples.at(-1)?.term ?? 0) ? [...recent, { term, atMs: nowMs }] : recent;
  },
  reasons: ({ nowMs }, samples) => {
    const count = samples.filter(({ atMs }) => nowMs - atMs < windowMs).length;
    if (count < termsMin) return [];
    const termsPerMinute = Math.round((count * 60_000) / windowMs);
    return [{ kind: 'electionStorm', termsPerMinute, term: samples.at(-1)?.term ?? 0 }];
  },
};
