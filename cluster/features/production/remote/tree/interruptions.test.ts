// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { checkInterruptions, scenarios } from './testing/interruptions.ts';
import { storeSessions } from './testing/store-sessions.ts';

describe.each(scenarios)('a $name that is interrupted at any request', (scenario) => {
  it('ends like an uninterrupted one when it is repeated', { timeout: 120_000 }, async () => {
    expect(await checkInterruptions(storeSessions(), { scenario, seed: 1 })).toEqual([]);
  });

  it.each([2, 3, 4])('does so with seed %i', { tags: ['exhaustive'], timeout: 120_000 }, async (seed) => {
    expect(await checkInterruptions(storeSessions(), { scenario, seed })).toEqual([]);
  });
});
