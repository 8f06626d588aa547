import { expect, it } from 'vitest';
import {
  blockedPeers,
  cutLinks,
  faultsAfterRestart,
  noDiskFaults,
  noMemberFaults,
} from '#api/faults/definition/member-faults.ts';
import { combineFaults } from './combine-faults.ts';

it('returns no faults for empty input', () => {
  expect(combineFaults([])).toEqual(noMemberFaults);
  expect(combineFaults([{}, {}])).toEqual(noMemberFaults);
});

it('merges faults, adds delays and keeps the more severe value', () => {
  const links = [cutLinks({ to: [2], from: [] }), cutLinks({ to: [2, 3], from: [3] })] as const;
  const combined = combineFaults([
    { links: links[0], disk: { ...noDiskFaults, syncDelayMs: 100, freeBytes: 50 } },
    { links: links[1], disk: { ...noDiskFaults, syncDelayMs: 200, sync: 'lying' } },
    { apply: { kind: 'skipping', writes: 1, path: '/' }, clients: { share: 0.5, delayMs: null } },
    { apply: { kind: 'skipping', writes: 2, path: '/' }, clients: { share: 0.2, delayMs: 100 } },
    { crashAt: 'afterSave', starvation: { cpuShare: 0.5, memoryBytes: 10 } },
    { starvation: { cpuShare: 0.2, memoryBytes: 20 } },
  ]);
  expect(combined).toEqual({
    ...noMemberFaults,
    links: [...links[0], ...links[1]],
    disk: { freeBytes: 50, writes: 'working', syncDelayMs: 300, sync: 'lying' },
    clients: { share: 0.5, delayMs: null },
    apply: { kind: 'skipping', writes: 3, path: '/' },
    crashAt: 'afterSave',
    starvation: { cpuShare: 0.5, memoryBytes: 30 },
  });
  expect(blockedPeers(combined.links)).toEqual({ to: [2, 3], from: [3] });
  const stalled = combineFaults([
    { apply: { kind: 'stalled' } },
    { apply: { kind: 'skipping', writes: 1, path: '/' } },
  ]);
  expect(stalled.apply).toEqual({ kind: 'stalled' });
});

it('preserves accumulated drift when combining clock faults', () => {
  const { clock } = combineFaults([
    { clock: { offsetMs: 1_000, rate: 2, sinceMs: 10_000 } },
    { clock: { offsetMs: -300, rate: 1, sinceMs: 15_000 } },
  ]);
  expect(clock).toEqual({ offsetMs: 5_700, rate: 2, sinceMs: 15_000 });
});

it('keeps machine faults and drops process faults across a restart', () => {
  const persistent = { links: cutLinks({ to: [2], from: [] }), clock: { offsetMs: 1, rate: 1, sinceMs: 0 } };
  const all = combineFaults([persistent, { apply: { kind: 'stalled' }, crashAt: 'beforeSave' }]);
  expect(faultsAfterRestart(all)).toEqual({ ...noMemberFaults, ...persistent });
});
