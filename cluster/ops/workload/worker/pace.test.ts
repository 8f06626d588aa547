import { expect, it } from 'vitest';
import { atRate } from './pace.ts';

it('reports late and skipped operations after the process stalls', async () => {
  const late: number[] = [];
  let left = 0;
  const stop = await new Promise<() => void>((settle) => {
    const stopped = atRate(20, {
      begin: (lateMs) => {
        late.push(lateMs);
        settle(stopped);
      },
      skipped: (count) => {
        left += count;
      },
    });
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1_500);
  });
  stop();
  expect(late).toHaveLength(20);
  expect(late[0]).toBeGreaterThan(800);
  expect(late.at(-1)).toBe(0);
  expect(left).toBeGreaterThanOrEqual(10);
});
