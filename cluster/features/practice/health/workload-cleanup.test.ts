import { expect, it } from 'vitest';
import { WorkloadCleanup } from './workload-cleanup.ts';

it('expects deletions while a workload starts or stops', () => {
  const cleanup = new WorkloadCleanup();
  const states = ['off', 'starting', 'running', 'stopping'] as const;
  expect(states.map((state, index) => cleanup.observe(state, index * 100))).toEqual([
    false,
    true,
    false,
    true,
  ]);
});

it('expects deletions after a stop that fell between two checks', () => {
  const cleanup = new WorkloadCleanup();
  cleanup.observe('running', 0);
  expect([200, 400, 1_200].map((nowMs) => cleanup.observe('off', nowMs))).toEqual([true, true, false]);
});
