import { expect, it } from 'vitest';
import type { BackupView } from '#api/recovery/backups.ts';
import { findGaps, rangesLostWithout, restorableRanges } from './restore-coverage.ts';

const backup = (at: number, follows: number | null, cluster = 'a'): BackupView => ({
  name: `${at}.gz`,
  sizeBytes: 1,
  takenAtMs: at,
  zxid: String(at),
  index: at,
  term: 1,
  ensemble: 'orders',
  cluster,
  znodes: 1,
  ephemerals: 0,
  digest: '0',
  follows: follows === null ? null : { index: follows, term: 1 },
  why: 'asked',
  verified: null,
});
const backups = [backup(10, 0), backup(20, 10), backup(30, 20), backup(50, null), backup(40, 30, 'b')];
const options = { backups, cluster: 'a', logStartMs: 60, nowMs: 100 };

it("covers the time between chained backups and the time in the members' logs", () => {
  const ranges = restorableRanges(options);
  expect(ranges).toEqual([
    { fromMs: 10, toMs: 30 },
    { fromMs: 60, toMs: 100 },
  ]);
  expect(findGaps(ranges, { fromMs: 10, toMs: 100 })).toEqual([{ fromMs: 30, toMs: 60 }]);
});

it('returns the ranges lost by deleting a backup', () => {
  expect(rangesLostWithout(backups[1] ?? backup(0, 0), options)).toEqual([{ fromMs: 10, toMs: 30 }]);
  expect(rangesLostWithout(backups[3] ?? backup(0, 0), options)).toEqual([]);
});
