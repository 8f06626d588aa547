import { expect, it } from 'vitest';
import { AvailabilityTracker } from './availability.ts';

const tally = { failed: 0, unknown: 0, p50Ms: null, p99Ms: null, p999Ms: null };

it('reports the longest write gap, overall and with a fault-free quorum', () => {
  let nowMs = 1_000;
  const tracker = new AvailabilityTracker(() => nowMs);
  const record = (ok: number, fromMs: number, toMs: number) =>
    tracker.recordSecond({ writes: { ...tally, ok }, gap: { fromMs, toMs } });
  record(5, 1_200, 1_300);
  nowMs = 2_100;
  tracker.setQuorumState('disturbed');
  record(3, 2_000, 2_900);
  record(0, 2_000, 4_000);
  nowMs = 4_100;
  tracker.setQuorumState('undisturbed');
  record(4, 2_000, 4_400);
  expect(tracker.availability()).toEqual({
    longestGapMs: 2_400,
    longestGapAtMs: 1_000,
    longestGapWithMajorityMs: 300,
    servedSeconds: 3,
    seconds: 4,
  });
});
