import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createCloseQueue } from './close-queue.ts';

beforeEach(() => void vi.useFakeTimers({ now: 0 }));
afterEach(() => void vi.useRealTimers());

/** Records each descriptor with the time at which its close began. */
function recordingQueue(closeMs: number) {
  const started: [fd: number, atMs: number][] = [];
  const add = createCloseQueue((fd, done) => {
    started.push([fd, Date.now()]);
    setTimeout(done, closeMs);
  });
  return { add, started };
}

it('closes one file at a time, with a pause after each', () => {
  const { add, started } = recordingQueue(1_000);
  add(7);
  expect(started).toEqual([]);
  vi.advanceTimersByTime(300);
  add(8);
  vi.runAllTimers();
  add(7);
  vi.runAllTimers();
  expect(started).toEqual([
    [7, 0],
    [8, 1_250],
    [7, 2_750],
  ]);
});

it('keeps up with twenty deletions per second', () => {
  const { add, started } = recordingQueue(10);
  for (let fd = 0; fd < 1_000; fd += 1) {
    add(fd);
    vi.advanceTimersByTime(50);
  }
  expect(started.length).toBeGreaterThan(980);
});
