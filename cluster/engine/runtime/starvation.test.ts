// @module-tag slow-file
import { expect, it } from 'vitest';
import type { Clock } from '#engine/ports/clock.ts';
import { createClock } from './clock.ts';
import { ResourceStarver } from './starvation.ts';

const blockBytes = 16 * 1024 * 1024;

it('blocks the process for the given share of every 100 ms until cleared', () => {
  const waits: { readonly delayMs: number; readonly callback: () => void }[] = [];
  const clock: Clock = {
    ...createClock(),
    after: (delayMs, callback) => {
      waits.push({ delayMs: Math.round(delayMs), callback });
      return () => undefined;
    },
  };
  const starver = new ResourceStarver(clock);
  const measureMs = (action: () => void): number => {
    const startedMs = performance.now();
    action();
    return performance.now() - startedMs;
  };
  expect(measureMs(() => starver.set({ cpuShare: 0.8, memoryBytes: 0 }))).toBeGreaterThan(79);
  expect(measureMs(() => waits[0]?.callback())).toBeGreaterThan(79);
  expect(waits.map(({ delayMs }) => delayMs)).toEqual([20, 20]);
  starver.set({ cpuShare: 0, memoryBytes: 0 });
  waits[1]?.callback();
  expect(waits).toHaveLength(2);
});

it('allocates and releases memory', async () => {
  const starver = new ResourceStarver(createClock());
  // Garbage from earlier tests would otherwise offset the allocation. The second pass completes the first.
  for (let pass = 0; pass < 2; pass += 1) globalThis.gc?.();
  const before = process.memoryUsage().arrayBuffers;
  starver.set({ cpuShare: 0, memoryBytes: 4 * blockBytes });
  await expect
    .poll(() => process.memoryUsage().arrayBuffers - before, { timeout: 30_000 })
    .toBeGreaterThan(3 * blockBytes);
  starver.set({ cpuShare: 0, memoryBytes: 0 });
  expect(starver.heldBytes).toBe(0);
});
