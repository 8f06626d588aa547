import { describe, expect, it } from 'vitest';
import { createSeededRandom } from '#base/seeded-random.ts';
import { FaultBudget } from './budget.ts';

const random = createSeededRandom('budget');
const spared = { random, majority: 'spared' } as const;
const ignore = () => undefined;
const risked = { random, majority: 'risked' } as const;

describe('FaultBudget', () => {
  it('keeps a quorum unaffected when required', () => {
    const budget = new FaultBudget([1, 2, 3, 4, 5], ignore);
    const reserved = budget.reserve(2, spared) ?? [];
    expect(new Set(reserved).size).toBe(2);
    expect(budget.reserve(1, spared)).toBeNull();
    budget.release(reserved.slice(0, 1));
    expect(budget.reserve(1, spared)).toHaveLength(1);
  });

  it('selects only the remaining members when quorum loss is allowed', () => {
    const budget = new FaultBudget([1, 2, 3], ignore);
    const [first] = budget.reserve(1, spared) ?? [];
    expect([first, ...(budget.reserve(3, risked) ?? [])].sort()).toEqual([1, 2, 3]);
    expect(budget.reserve(1, risked)).toBeNull();
  });

  it('reports when a fault-free quorum is lost and restored', () => {
    const changes: string[] = [];
    const budget = new FaultBudget([1, 2, 3], (majority) => changes.push(majority));
    budget.reserve(1, spared);
    const more = budget.reserve(1, risked) ?? [];
    budget.release(more);
    expect(changes).toEqual(['undisturbed', 'disturbed', 'undisturbed']);
  });

  it('limits disk damage to a minority', () => {
    const budget = new FaultBudget([1, 2, 3, 4, 5], ignore);
    budget.markDamaged(1);
    expect(budget.mayDamage).toBe(true);
    budget.markDamaged(4);
    expect(budget.mayDamage).toBe(false);
    expect(() => budget.markDamaged(5)).toThrow('more than a minority of the disks');
    budget.markRepaired(1);
    expect(budget.mayDamage).toBe(true);
  });
});
