/** Terms that come and go: every one of them is an election that somebody began. */
import type { Judge } from './judge.ts';

/** So many new terms within this time; a leader that is killed costs one or two. */
const termsMin = 6;
const windowMs = 15_000;

interface Seen {
  readonly term: number;
  readonly atMs: number;
}

/** Terms are counted as they are seen: a member that comes back with an old one does not make up the difference. */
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
