/** Health rule for election storms. */
import type { Judge } from './judge.ts';

/** New terms per window. A single leader failure takes one or two. */
const termsMin = 6;
const windowMs = 15_000;

interface Seen {
  readonly term: number;
  readonly atMs: number;
}

/** Counts observed increases, not the difference in terms, so a member returning from an old term counts once. */
export const elections: Judge<readonly Seen[]> = {
  start: [],
  remember: (seen, { reporting, nowMs }) => {
    const term = Math.max(0, ...reporting.map(({ report }) => report.term));
    const recent = seen.filter(({ atMs }, at) => nowMs - atMs < windowMs || at === seen.length - 1);
    return term > (seen.at(-1)?.term ?? 0) ? [...recent, { term, atMs: nowMs }] : recent;
  },
  reasons: ({ nowMs }, seen) => {
    const begun = seen.filter(({ atMs }) => nowMs - atMs < windowMs).length;
    if (begun < termsMin) return [];
    const termsPerMinute = Math.round((begun * 60_000) / windowMs);
    return [{ kind: 'electionStorm', termsPerMinute, term: seen.at(-1)?.term ?? 0 }];
  },
};
