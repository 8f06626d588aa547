import { expect, it } from 'vitest';
import { ServiceClock } from './service.ts';

const tally = { failed: 0, unknown: 0, p50Ms: null, p99Ms: null, p999Ms: null };

it('reports the longest write gap, overall and with a fault-free quorum', () => {
  let nowMs = 1_000;
  const clock = new ServiceClock(() => nowMs);
  const felt = (ok: number, fromMs: number, toMs: number) =>
    clock.felt({ writes: { ...tally, ok }, gap: { fromMs, toMs } });
  felt(5, 1_200, 1_300);
  nowMs = 2_100;
  clock.majority('disturbed');
  felt(3, 2_000, 2_900);
  felt(0, 2_000, 4_000);
  nowMs = 4_100;
  clock.majority('undisturbed');
  felt(4, 2_000, 4_400);
  expect(clock.availability()).toEqual({
    longestGapMs: 2_400,
    longestGapAtMs: 1_000,
    longestGapWithMajorityMs: 300,
    servedSeconds: 3,
    seconds: 4,
  });
});
