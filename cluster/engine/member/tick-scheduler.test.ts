import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createClock } from '../runtime/clock.ts';
import { TickScheduler } from './tick-scheduler.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** A member that has just become idle, with its counters at zero. */
function idleMember(isLeader: boolean) {
  const member = { state: 'a', ticks: 0, wakeups: 0, isIdle: false, suspendedMs: 0 };
  const scheduler = new TickScheduler({
    clock: { ...createClock(), monotonicMs: () => Date.now() + member.suspendedMs },
    tickMs: 10,
    electionMinMs: 250,
    activity: () => ({ isLeader, state: member.state }),
    ticked: (isIdle) => Object.assign(member, { isIdle, wakeups: member.wakeups + 1 }),
  });
  const stop = scheduler.start((count) => {
    member.ticks += count;
  });
  vi.advanceTimersByTime(3_010);
  expect(member.isIdle).toBe(true);
  return { member: Object.assign(member, { ticks: 0, wakeups: 0 }), scheduler, stop };
}

it('gives an idle leader every tick with fewer wakeups, until it is stopped', () => {
  const { member, stop } = idleMember(true);
  vi.advanceTimersByTime(1_200);
  stop();
  vi.advanceTimersByTime(1_200);
  expect(member).toMatchObject({ ticks: 120, wakeups: 10 });
});

it("runs a follower's ticks before the heartbeat that wakes it", () => {
  const { member, scheduler } = idleMember(false);
  const ticksSeen: number[] = [];
  for (let beat = 0; beat < 3; beat += 1) {
    vi.advanceTimersByTime(125);
    scheduler.receive(() => ticksSeen.push(member.ticks));
  }
  expect(ticksSeen).toEqual([12, 25, 37]);
  expect(member).toMatchObject({ isIdle: true, wakeups: 3 });
});

it('reaches the election timeout on time when heartbeats stop', () => {
  const { member } = idleMember(false);
  vi.advanceTimersByTime(250);
  expect(member).toMatchObject({ isIdle: false, ticks: 25 });
});

it('leaves idle mode when a message causes work', () => {
  const { member, scheduler } = idleMember(true);
  vi.advanceTimersByTime(50);
  scheduler.receive(() => Object.assign(member, { state: 'b' }));
  expect(member).toMatchObject({ isIdle: false, ticks: 5 });
});

it('does not make up for a suspension, and reports it as lag', () => {
  const { member, scheduler } = idleMember(true);
  member.suspendedMs = 60_000;
  vi.advanceTimersByTime(120);
  expect([member.ticks, scheduler.takeMaxLagMs()]).toEqual([12, 60_000]);
});

it.each([
  ['an active member', (scheduler: TickScheduler) => scheduler.wake(), () => undefined, 990],
  ['an idle follower that is woken', () => undefined, (scheduler: TickScheduler) => scheduler.wake(), 820],
  [
    'an idle follower that receives a heartbeat',
    () => undefined,
    (scheduler: TickScheduler) => scheduler.receive(() => undefined),
    820,
  ],
])('reports the suspension of %s once, before the timer fires', (_member, before, after, lagMs) => {
  const { member, scheduler } = idleMember(false);
  before(scheduler);
  member.suspendedMs = 1_000;
  after(scheduler);
  expect(scheduler.takeMaxLagMs()).toBe(lagMs);
  vi.advanceTimersByTime(10);
  expect(scheduler.takeMaxLagMs()).toBeLessThanOrEqual(10);
});
