/** Slow disks may delay an election but must not prevent it. */
// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { Ensemble } from '#engine/consensus/testing/ensemble.ts';
import { seededRandom } from '#engine/consensus/testing/random.ts';
import { raftEngine } from './engine.ts';
import type { RaftMessage } from './messages.ts';

const seeds = 20;

/** Returns the ticks until a leader is elected when each disk takes `writeTicks` per batch. */
function ticksToLeader(ensemble: Ensemble<RaftMessage>, writeTicks: number, ticksMax: number): number {
  const busy = new Map<number, { readonly doneTick: number; readonly writes: number }>();
  for (let now = 0; now < ticksMax; now += 1) {
    for (const { id, engine, writes } of ensemble.members) {
      const write = busy.get(id);
      if (write !== undefined && write.doneTick <= now) {
        ensemble.persist(id, write.writes);
        busy.delete(id);
      }
      if (engine !== null && writes.length > 0 && !busy.has(id))
        busy.set(id, { doneTick: now + writeTicks, writes: writes.length });
    }
    ensemble.run(1);
    if (ensemble.leader !== null) return now;
  }
  return ticksMax;
}

describe('with disk writes slower than the election timeout', () => {
  it.each([30, 80, 200])('two of three members elect a leader at %i ticks per write', (writeTicks) => {
    const durations = Array.from({ length: seeds }, (_, seed) => {
      const random = seededRandom(seed);
      const ensemble = new Ensemble({
        definition: raftEngine,
        size: 3,
        random,
        preVote: 'on',
        checkQuorum: 'on',
      });
      ensemble.crash(3);
      for (const { id } of ensemble.members) ensemble.stalledDisks.add(id);
      return ticksToLeader(ensemble, writeTicks, 10_000);
    });
    expect(Math.max(...durations)).toBeLessThan(30 * writeTicks);
  });
});
