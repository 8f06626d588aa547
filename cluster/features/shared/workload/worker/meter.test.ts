// @module-tag slow-file
import { expect, it } from 'vitest';
import { Meter } from './meter.ts';

it('reports outcomes per second and the longest gap between acknowledged writes', () => {
  let nowMs = 1_000;
  const meter = new Meter({ nowMs: () => nowMs, deadlineMs: 1_000 });
  for (const [atMs, tookMs] of [
    [1_100, 5],
    [1_700, 50],
    [1_800, 10],
  ] as const) {
    nowMs = atMs;
    meter.wrote('done', tookMs);
  }
  meter.wrote('refused', 1);
  meter.wrote('unknown', 999);
  meter.read('failed', 3);
  meter.sessionExpired();
  meter.skipped(4);
  nowMs = 2_000;
  expect(meter.nextSecond('good')).toEqual({
    atMs: 1_000,
    writes: { ok: 4, failed: 0, unknown: 1, p50Ms: 10, p99Ms: 1_000, p999Ms: 1_000 },
    reads: { ok: 0, failed: 1, unknown: 0, p50Ms: 1_000, p99Ms: 1_000, p999Ms: 1_000 },
    probe: 'good',
    expiredSessions: 1,
    skipped: 4,
    gap: { fromMs: 1_100, toMs: 1_700 },
  });
  expect(meter.totals).toEqual({ acknowledged: 3, failed: 0, refused: 1, unknown: 1, reads: 1 });
  nowMs = 3_000;
  // The gap extends back to the last write of the previous second.
  expect(meter.nextSecond('bad')).toMatchObject({ atMs: 2_000, gap: { fromMs: 1_800, toMs: 3_000 } });
});
