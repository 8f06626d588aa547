import { describe, expect, it } from 'vitest';
import type { FaultTarget } from '#api/faults/definition/settings.ts';
import { createSeededRandom } from '#base/seeded-random.ts';
import { resolveTarget, type TargetCandidates } from './targets.ts';

const five = [1, 2, 3, 4, 5];
const candidates: TargetCandidates = { members: five, voters: five, running: five, leader: 2 };

function resolve(
  target: FaultTarget,
  { seed = 'a', ...overrides }: Partial<TargetCandidates> & { seed?: string } = {},
) {
  const resolved = resolveTarget(target, { ...candidates, ...overrides }, createSeededRandom(seed));
  return resolved.ok ? resolved.value : String(resolved.error);
}

describe('resolveTarget', () => {
  it.each([
    ['leader', [2]],
    ['followers', [1, 3, 4, 5]],
    ['all', five],
    ['4,1,4', [1, 4]],
  ] as const)('resolves %s to %j', (target, members) => {
    expect(resolve(target)).toEqual(members);
  });

  it.each([
    ['follower', 1],
    ['minority', 2],
    ['majority', 3],
    ['random', 1],
    ['random:4', 4],
  ] as const)('resolves %s to %i members, determined by the seed', (target, count) => {
    const draws = Array.from({ length: 30 }, (_, seed) => resolve(target, { seed: String(seed) }));
    expect(draws).toEqual(Array.from({ length: 30 }, (_, seed) => resolve(target, { seed: String(seed) })));
    expect(new Set(draws.map((drawn) => new Set<unknown>([drawn].flat()).size))).toEqual(new Set([count]));
    expect(new Set(draws.map(String)).size).toBeGreaterThan(2);
  });

  it('prefers running members and never selects the leader as a follower', () => {
    const draws = Array.from({ length: 30 }, (_, seed) =>
      resolve('follower', { seed: String(seed), running: [2, 4] }),
    );
    expect(new Set<unknown>(draws.flat())).toEqual(new Set([4]));
  });

  it.each([
    ['leader', { leader: null }, 'There is no leader.'],
    ['1,9', {}, 'There is no member 9.'],
    ['random:7', {}, 'Target random:7 requires 7 members; available: 5.'],
    ['minority', { voters: [1, 2] }, 'Too few members for target minority.'],
    ['followers', { voters: [2] }, 'Too few members for target followers.'],
  ] as const)('rejects %s given %j', (target, overrides, message) => {
    expect(resolve(target, overrides)).toBe(message);
  });
});
