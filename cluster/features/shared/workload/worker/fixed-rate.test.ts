// @module-tag slow-file
import { expect, it } from 'vitest';
import { runAtRate } from './fixed-rate.ts';

it('reports late and skipped operations after the process stalls', async () => {
  const delays: number[] = [];
  let skippedCount = 0;
  const stop = await new Promise<() => void>((resolve) => {
    const cancel = runAtRate(20, {
      start: (lateMs) => {
        delays.push(lateMs);
        resolve(cancel);
      },
      skipped: (count) => {
        skippedCount += count;
      },
    });
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1_500);
  });
  stop();
  expect(delays).toHaveLength(20);
  expect(delays[0]).toBeGreaterThan(800);
  expect(delays.at(-1)).toBe(0);
  expect(skippedCount).toBeGreaterThanOrEqual(10);
});
