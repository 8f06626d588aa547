// @module-tag sampled
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ByteArena } from './byte-arena.ts';

interface Allocation {
  readonly at: number;
  readonly bytes: Uint8Array;
}

describe('an arena', () => {
  it('preserves values across random allocations and frees', () => {
    const length = fc.oneof(fc.nat(300), fc.nat(5_000), fc.constantFrom(0, 16, 256, 2_048, 2_049));
    const step = fc.record({ length, frees: fc.nat(2), at: fc.nat() });
    const property = fc.property(fc.array(step, { maxLength: 200 }), (steps) => {
      const arena = new ByteArena();
      const allocations: Allocation[] = [];
      steps.forEach((move, n) => {
        const bytes = new Uint8Array(move.length).fill(n);
        allocations.push({ at: arena.store(bytes), bytes });
        for (let count = 0; count < move.frees && allocations.length > 0; count += 1) {
          const [freed] = allocations.splice(move.at % allocations.length, 1);
          if (freed !== undefined) arena.free(freed.at, freed.bytes.length);
        }
        for (const { at, bytes: expected } of allocations) {
          expect(arena.view(at, expected.length)?.every((byte, i) => byte === expected[i])).toBe(true);
        }
      });
    });
    fc.assert(property, { numRuns: 50 });
  });

  it('reuses freed slots, and reuses empty slabs for other sizes', () => {
    const arena = new ByteArena();
    const buffers = new Set<ArrayBufferLike>();
    for (const length of [100, 100, 500, 20, 100]) {
      const addresses = Array.from({ length: 1_000 }, () => arena.store(new Uint8Array(length).fill(1)));
      for (const at of addresses) buffers.add(arena.arrayOf(at).buffer);
      for (const at of addresses) arena.free(at, length);
    }
    // Space for the largest batch, allowing 20% waste per slot.
    expect(buffers.size).toBeLessThanOrEqual(Math.ceil((1_000 * 500 * 1.25) / (32 * 1024)));
  });

  it('returns values that survive slot reuse', () => {
    const arena = new ByteArena();
    for (const length of [1, 100, 200, 5_000]) {
      const at = arena.store(new Uint8Array(length).fill(7));
      const value = arena.read(at, length);
      arena.free(at, length);
      arena.store(new Uint8Array(length).fill(8));
      expect(value).toEqual(new Uint8Array(length).fill(7));
    }
  });
});
