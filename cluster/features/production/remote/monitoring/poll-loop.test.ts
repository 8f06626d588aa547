import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { PollLoop } from './poll-loop.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it('polls at the shortest requested interval, and not without a request', async () => {
  const update = vi.fn();
  const loop = new PollLoop({ poll: async () => undefined, update });
  const stopSlow = loop.request(5_000);
  const stopFast = loop.request(250);
  await vi.advanceTimersByTimeAsync(900);
  expect(update).toHaveBeenCalledTimes(4);
  stopFast();
  await vi.advanceTimersByTimeAsync(4_000);
  stopSlow();
  loop.pollNow();
  await vi.advanceTimersByTimeAsync(60_000);
  expect(update).toHaveBeenCalledTimes(5);
});

it('keeps updating while a server delays the poll', async () => {
  const update = vi.fn();
  const stop = new PollLoop({ poll: () => new Promise(() => undefined), update }).request(250);
  await vi.advanceTimersByTimeAsync(900);
  stop();
  expect(update).toHaveBeenCalledTimes(3);
});
