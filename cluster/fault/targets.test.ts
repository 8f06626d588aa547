import { describe, expect, it } from 'vitest';
import type { FaultTarget } from '../api/faults.ts';
import { createSeededRandom } from '../base/seeded-random.ts';
import { type Crowd, resolveTarget } from './targets.ts';

const five = [1, 2, 3, 4, 5];
const crowd: Crowd = { members: five, voters: five, running: five, leader: 2 };

function struck(target: FaultTarget, { seed = 'a', ...changed }: Partial<Crowd> & { seed?: string } = {}) {
  const resolved = resolveTarget(target, { ...crowd, ...changed }, createSeededRandom(seed));
  return resolved.ok ? resolved.value : resolved.error;
}

describe('resolveTarget', () => {
  it.each([
    ['leader', [2]],
    ['followers', [1, 3, 4, 5]],
    ['all', five],
    ['4,1,4', [1, 4]],
  ] as const)('resolves %s to %j', (target, members) => {
    expect(struck(target)).toEqual(members);
  });

  it.each([
    ['follower', 1],
    ['minority', 2],
    ['majority', 3],
    ['random', 1],
    ['random:4', 4],
  ] as const)('resolves %s to %i members, determined by the seed', (target, count) => {
    const draws = Array.from({ length: 30 }, (_, seed) => struck(target, { seed: String(seed) }));
    expect(draws).toEqual(Array.from({ length: 30 }, (_, seed) => struck(target, { seed: String(seed) })));
    expect(new Set(draws.map((drawn) => new Set<unknown>([drawn].flat()).size))).toEqual(new Set([count]));
    expect(new Set(draws.map(String)).size).toBeGreaterThan(2);
  });

  it('prefers running members and never selects the leader as a follower', () => {
    const draws = Array.from({ length: 30 }, (_, seed) =>
      struck('follower', { seed: String(seed), running: [2, 4] }),
    );
    expect(new Set<unknown>(draws.flat())).toEqual(new Set([4]));
  });

  it.each([
    ['leader', { leader: null }, 'There is no leader.'],
    ['1,9', {}, 'There is no member 9.'],
    ['random:7', {}, 'Target random:7 requires 7 members; available: 5.'],
    ['minority', { voters: [1, 2] }, 'Too few members for target minority.'],
    ['followers', { voters: [2] }, 'Too few members for target followers.'],
  ] as const)('rejects %s given %j', (target, changed, why) => {
    expect(struck(target, changed)).toBe(why);
  });
});
