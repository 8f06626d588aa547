import { describe, expect, it } from 'vitest';
import { createSeededRandom } from '#base/seeded-random.ts';
import { batch, entry, type Files, formatLog, TestDirectory } from '../testing/directory.ts';
import { type Damage, type FileEdit, planDamage } from './plan-damage.ts';

const seeds = Array.from({ length: 20 }, (_, at) => String(at));
const entries = [1, 2, 3, 4].map((index) => entry(index, `text ${index}`));

/** The directory of a process killed after four appends, one of which includes a vote. */
function directory(): TestDirectory {
  const written = TestDirectory.create();
  const { wal } = written.mustOpen();
  for (const [at, next] of entries.entries()) written.append(wal, batch([next], at === 1 ? 'a vote' : null));
  return written;
}

function applyEdits(files: Files, edits: readonly FileEdit[]): TestDirectory {
  const after = new Map(files);
  for (const edit of edits) {
    const bytes = (after.get(edit.file) as Uint8Array).slice();
    if (edit.kind === 'remove') after.delete(edit.file);
    else if (edit.kind === 'cut') after.set(edit.file, bytes.slice(0, edit.lengthBytes));
    else {
      expect(bytes[edit.offset]).toBe(edit.before);
      bytes[edit.offset] = edit.after;
      after.set(edit.file, bytes);
    }
  }
  return TestDirectory.of(after);
}

function openAfterDamage(damage: Damage, seed: string) {
  const intact = directory();
  const planned = planDamage(intact.disk(), damage, createSeededRandom(seed));
  if (!planned.ok) throw new Error(String(planned.error));
  return applyEdits(intact.files(), planned.value).mustOpen();
}

describe('planDamage', () => {
  it('tears only the last append, as a power cut would', () => {
    for (const seed of seeds) {
      const { restored, tornTail } = openAfterDamage({ kind: 'tornWrite' }, seed);
      expect(restored.votingBound).toBeNull();
      expect(formatLog({ ...restored, hardState: null })).toBe(formatLog(batch(entries.slice(0, 3))));
      expect(tornTail).not.toBeNull();
    }
  });

  it('corrupts only committed entries, which the member detects', () => {
    const damage = { kind: 'flipBits', part: 'log', bytes: 3, committed: 2 } as const;
    for (const seed of seeds) {
      const { restored } = openAfterDamage(damage, seed);
      expect(restored.votingBound).toMatchObject({ kind: 'point', index: 4 });
      expect(restored.entries.length).toBeLessThan(2);
    }
  });

  it('corrupts the hard state, which is recovered from the other copy or the log', () => {
    for (const bytes of [1, 2]) {
      const { restored } = openAfterDamage({ kind: 'flipBits', part: 'hardState', bytes, committed: 0 }, 'a');
      expect(formatLog(restored)).toBe(formatLog(batch(entries, 'a vote')));
    }
  });

  it('deletes the newest segment, which requires repair', () => {
    const { restored } = openAfterDamage({ kind: 'deleteFiles', files: 'newestLog' }, 'a');
    expect(restored.votingBound).not.toBeNull();
  });

  it('fails with a reason if there is nothing to damage', () => {
    const fresh = TestDirectory.create();
    fresh.mustOpen();
    const failureReason = (damage: Damage) => {
      const planned = planDamage(fresh.disk(), damage, createSeededRandom('a'));
      return planned.ok ? 'planned' : String(planned.error);
    };
    expect([
      failureReason({ kind: 'tornWrite' }),
      failureReason({ kind: 'flipBits', part: 'log', bytes: 1, committed: 9 }),
      failureReason({ kind: 'flipBits', part: 'newestSnapshot', bytes: 1, committed: 9 }),
      failureReason({ kind: 'deleteFiles', files: 'snapshots' }),
    ]).toEqual([
      'The log has no record to truncate.',
      'The log has no committed entry before its last record.',
      'The member has no snapshot yet.',
      'The member has no snapshot yet.',
    ]);
  });
});
