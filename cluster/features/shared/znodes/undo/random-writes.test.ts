// @module-tag sampled
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { sampleSize } from '#build/sample-size.ts';
import { storeSessions } from '#features/production/remote/tree/testing/store-sessions.ts';
import { checkUndo } from './testing/undo-runs.ts';
import { checkSequence } from './testing/undo-sequences.ts';

let path: string;
beforeEach(() => {
  path = mkdtempSync(join(tmpdir(), 'muster-undo-'));
});
afterEach(() => rmSync(path, { recursive: true }));

it('previews random writes exactly, and undoes them', { timeout: 120_000 }, async () => {
  for (let seed = 0; seed < sampleSize({ quick: 6, full: 18 }); seed += 1)
    await checkUndo(storeSessions(), { seed, path });
});

async function checkSequences(first: number, count: number): Promise<number> {
  let files = 0;
  for (let seed = first; seed < first + count; seed += 1)
    files += await checkSequence(storeSessions(), { seed, path });
  return files;
}

it('loses no value in random sequences of writes and undos', {
  tags: ['slow'],
  timeout: 120_000,
}, async () => {
  expect(await checkSequences(0, 10)).toBeGreaterThan(100);
});

it('loses no value in 300 more sequences', { tags: ['exhaustive'], timeout: 900_000 }, async () => {
  expect(await checkSequences(10, 300)).toBeGreaterThan(3_000);
});
