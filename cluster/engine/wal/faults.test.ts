// @module-tag sampled
import { describe, expect, it } from 'vitest';
import { createSeededRandom, type SeededRandom } from '#base/seeded-random.ts';
import { sampleSize } from '#build/sample-size.ts';
import { type Files, TestDirectory } from './testing/directory.ts';
import { runScenario } from './testing/scenario.ts';

const runs = sampleSize({ quick: 300, full: 800 });

/** Corrupts, truncates or deletes a file. Spares the mark, without which the last append is ambiguous. */
function damageOnce(files: Map<string, Uint8Array>, random: SeededRandom): string {
  const paths = [...files.keys()].filter((path) => path !== 'mark');
  const path = paths[random.below(paths.length)] as string;
  const bytes = (files.get(path) as Uint8Array).slice();
  const at = random.below(bytes.length);
  const kind = random.below(10);
  if (kind === 0) files.delete(path);
  else if (kind === 1) files.set(path, bytes.subarray(0, at));
  else {
    bytes[at] = (bytes[at] as number) ^ (1 << random.below(8));
    files.set(path, bytes);
  }
  return `${kind} ${path} ${at}`;
}

describe('several faults at once', () => {
  it('are repaired or rejected, and never cause undetected loss', () => {
    const original = TestDirectory.create();
    const { model } = runScenario(original, 'killed');
    const files: Files = original.files();
    const counts = { use: 0, repair: 0, refuse: 0 };
    for (let run = 0; run < runs; run += 1) {
      const random = createSeededRandom(`faults ${run}`);
      const damaged = new Map(files);
      const faults = Array.from({ length: 2 + random.below(2) }, () => damageOnce(damaged, random)).join(
        ', ',
      );
      const directory = TestDirectory.of(damaged);
      const opened = directory.open();
      if (!opened.ok) {
        counts.refuse += 1;
        expect(String(opened.error.todo)).toContain('muster member replace');
        continue;
      }
      model.check(opened.value.restored, faults);
      model.check(directory.mustOpen().restored, `${faults}, opened again`);
      counts[opened.value.restored.votingBound === null ? 'use' : 'repair'] += 1;
    }
    for (const count of Object.values(counts)) expect(count).toBeGreaterThan(runs / 20);
  }, 60_000);
});
