import { expect, it } from 'vitest';
import { idleCollection } from './garbage-collection.ts';

/** Returns the seconds in which garbage is collected, given the CPU time used in each second. */
function collectedIn(usedMs: readonly number[]): readonly number[] {
  let cpuMs = 0;
  let second = 0;
  const collected: number[] = [];
  let nowMs = 0;
  const tick = idleCollection(
    { monotonicMs: () => nowMs },
    { cpuMs: () => cpuMs, collect: () => collected.push(second) },
  );
  for (const used of usedMs) {
    cpuMs += used;
    for (let ticks = 0; ticks < 100; ticks += 1) {
      nowMs += 10;
      tick();
    }
    second += 1;
  }
  return collected;
}

const quiet = Array.from({ length: 20 }, () => 30);

it('collects a limited number of times after load ends', () => {
  expect(collectedIn([...quiet, 900, 900, ...quiet])).toEqual([22, 23, 28, 36]);
});

it('waits while the member is busy and restarts the schedule after each load', () => {
  expect(collectedIn([900, 20, 500, 800, 10, 10, 10, 600, 10])).toEqual([1, 4, 5, 8]);
});

it('does not collect if the member was never busy', () => {
  expect(collectedIn(quiet)).toEqual([]);
});
