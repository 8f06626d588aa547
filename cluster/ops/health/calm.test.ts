import { describe, expect, it } from 'vitest';
import type { HealthReason } from '../../api/health.ts';
import { findingsOf, type Holdings, hold } from './calm.ts';

const down: HealthReason = { kind: 'memberDown', member: 2, state: 'stopped', words: null };
const slow = (fsyncP99Ms: number): HealthReason => ({ kind: 'slowDisk', member: 2, fsyncP99Ms, othersMs: 1 });

/** What is told at each of these moments, when this was seen. */
function told(...looks: readonly (readonly [atMs: number, reasons: readonly HealthReason[]])[]) {
  let held: Holdings = new Map();
  return looks.map(([atMs, reasons]) => {
    held = hold(held, reasons, atMs);
    return findingsOf(held);
  });
}

describe('judging calmly', () => {
  it('tells at once what is certain, and no longer than it is so', () => {
    expect(told([0, [down]], [100, []])).toEqual([[{ ...down, sinceMs: 0 }], []]);
  });

  it('waits whether it lasts, tells the newest numbers, and since when', () => {
    expect(told([0, [slow(500)]], [1_900, [slow(600)]], [2_000, [slow(700)]])).toEqual([
      [],
      [],
      [{ ...slow(700), sinceMs: 0 }],
    ]);
  });

  it('begins anew after a moment without it', () => {
    expect(told([0, [slow(500)]], [1_900, []], [2_000, [slow(700)]])).toEqual([[], [], []]);
  });

  it('goes on telling for a while what comes and goes', () => {
    const seen = told([0, [slow(500)]], [2_000, [slow(500)]], [4_900, []], [5_000, []]);
    expect(seen.map(({ length }) => length)).toEqual([0, 1, 1, 0]);
  });
});
