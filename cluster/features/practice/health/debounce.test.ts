import { describe, expect, it } from 'vitest';
import type { HealthReason } from '#api/findings/health.ts';
import { reportedFindings, type TrackedFindings, trackFindings } from './debounce.ts';

const down: HealthReason = { kind: 'memberDown', member: 2, state: 'stopped', lastOutput: null };
const slow = (fsyncP99Ms: number): HealthReason => ({ kind: 'slowDisk', member: 2, fsyncP99Ms, othersMs: 1 });

/** The findings reported after each sample. */
function reportedAfter(...samples: readonly (readonly [atMs: number, reasons: readonly HealthReason[]])[]) {
  let tracked: TrackedFindings = new Map();
  return samples.map(([atMs, reasons]) => {
    tracked = trackFindings(tracked, reasons, atMs);
    return reportedFindings(tracked);
  });
}

describe('debouncing findings', () => {
  it('reports and clears a definite finding immediately', () => {
    expect(reportedAfter([0, [down]], [100, []])).toEqual([[{ ...down, sinceMs: 0 }], []]);
  });

  it('reports after the onset delay, with the latest values and the original start time', () => {
    expect(reportedAfter([0, [slow(500)]], [1_900, [slow(600)]], [2_000, [slow(700)]])).toEqual([
      [],
      [],
      [{ ...slow(700), sinceMs: 0 }],
    ]);
  });

  it('restarts the onset delay after a gap', () => {
    expect(reportedAfter([0, [slow(500)]], [1_900, []], [2_000, [slow(700)]])).toEqual([[], [], []]);
  });

  it('keeps a finding until its clear delay has passed', () => {
    const reported = reportedAfter([0, [slow(500)]], [2_000, [slow(500)]], [4_900, []], [5_000, []]);
    expect(reported.map(({ length }) => length)).toEqual([0, 1, 1, 0]);
  });
});
