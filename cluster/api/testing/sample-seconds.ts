/** Workload statistics for tests. */
import type { WorkloadSecond } from '../workload/workload.ts';

const none = { ok: 0, failed: 0, unknown: 0, p50Ms: null, p99Ms: null, p999Ms: null };

/** One second per character: `.` succeeds, `x` has failures, `_` has no responses and `e` expires two sessions. */
export function sampleSeconds(pattern: string): WorkloadSecond[] {
  return [...pattern].map((mark, index) => ({
    atMs: index * 1_000,
    writes: mark === '_' ? none : { ...none, ok: 10, unknown: mark === 'x' ? 10 : 0 },
    reads: none,
    probe: mark === '_' ? 'bad' : 'good',
    expiredSessions: mark === 'e' ? 2 : 0,
    skipped: 0,
    gap: { fromMs: 0, toMs: 0 },
  }));
}
