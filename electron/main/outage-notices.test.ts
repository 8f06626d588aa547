import { expect, it } from 'vitest';
import type { RemoteHealth } from '#api/remote/remote-status.ts';
import { OutageNotices } from './outage-notices.ts';

it('reports each confirmed outage once, however its level changes', () => {
  const notices = new OutageNotices();
  const next = (level: RemoteHealth['level'], checkedAtMs = 2_000) => {
    const health = { level, working: 1, total: 3, tolerance: null, sinceMs: 0 };
    return notices
      .next([{ id: 'a', name: 'a', environment: 'production', address: '', health, checkedAtMs }])
      .map(({ problem }) => problem);
  };
  expect([next('noLeader', 200), next('healthy'), next('unknown')].flat()).toEqual([]);
  expect([next('noQuorum'), next('unreachable'), next('unknown'), next('noLeader')].flat()).toEqual([
    'noQuorum',
  ]);
  expect([next('degraded'), next('noLeader')].flat()).toEqual(['noLeader']);
});

it('reports once that a cluster can lose no more servers, until it has a spare again', () => {
  const notices = new OutageNotices();
  const next = (level: RemoteHealth['level'], working: number, tolerance: number | null) => {
    const health = { level, working, total: 3, tolerance, sinceMs: 0 };
    return notices
      .next([{ id: 'a', name: 'a', environment: 'production', address: '', health, checkedAtMs: 2_000 }])
      .map(({ problem }) => problem);
  };
  expect([next('degraded', 3, 1), next('degraded', 2, 0), next('degraded', 2, 0)].flat()).toEqual([
    'noTolerance',
  ]);
  expect([next('noQuorum', 1, null), next('unknown', 0, null), next('degraded', 2, 0)].flat()).toEqual([
    'noQuorum',
  ]);
  expect([next('healthy', 3, 1), next('degraded', 2, 0)].flat()).toEqual(['noTolerance']);
});

it('reports each loss of data once, although every server works', () => {
  const notices = new OutageNotices();
  const next = (atMs: number, isRestore: boolean) => {
    const dataLoss = {
      atMs,
      measure: 'zxid',
      from: '0x9',
      to: '0x1',
      isRestore,
      before: { atMs: 0, znodes: 9 },
    } as const;
    const health = { level: 'degraded', working: 3, total: 3, tolerance: 1, sinceMs: 0, dataLoss } as const;
    const cluster = {
      id: 'a',
      name: 'a',
      environment: 'production',
      address: '',
      checkedAtMs: 9_000,
    } as const;
    return notices.next([{ ...cluster, health }]).map(({ problem }) => problem);
  };
  expect([next(1, false), next(1, false), next(2, true)]).toEqual([['dataLost'], [], ['dataRestored']]);
});
