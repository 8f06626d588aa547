import { describe, expect, it } from 'vitest';
import { createSeededRandom } from '../../base/seeded-random.ts';
import { batch, entry, type Files, TestDirectory, textOf } from '../testing/directory.ts';
import { type Damage, type FileEdit, planDamage } from './plan-damage.ts';

const seeds = Array.from({ length: 20 }, (_, at) => String(at));
const entries = [1, 2, 3, 4].map((index) => entry(index, `text ${index}`));

/** A directory of a process that was killed after four appends, a vote among them. */
function directory(): TestDirectory {
  const written = TestDirectory.create();
  const { wal } = written.opened();
  for (const [at, one] of entries.entries()) written.append(wal, batch([one], at === 1 ? 'a vote' : null));
  return written;
}

function edited(files: Files, edits: readonly FileEdit[]): TestDirectory {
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

/** What the member finds after the damage. */
function found(damage: Damage, seed: string) {
  const whole = directory();
  const planned = planDamage(whole.disk(), damage, createSeededRandom(seed));
  if (!planned.ok) throw new Error(String(planned.error));
  return edited(whole.files(), planned.value).opened();
}

describe('planned damage', () => {
  it('to the tail looks like a write that the power cut short, and takes that one alone', () => {
    for (const seed of seeds) {
      const { restored, cut } = found({ kind: 'tearTail' }, seed);
      expect(restored.votingBound).toBeNull();
      expect(textOf({ ...restored, hardState: null })).toBe(textOf(batch(entries.slice(0, 3))));
      expect(cut).not.toBeNull();
    }
  });

  it('to committed entries is a loss that the member notices, never behind what is committed', () => {
    const damage = { kind: 'flipBits', part: 'log', bytes: 3, committed: 2 } as const;
    for (const seed of seeds) {
      const { restored } = found(damage, seed);
      expect(restored.votingBound).toMatchObject({ kind: 'point', index: 4 });
      expect(restored.entries.length).toBeLessThan(2);
    }
  });

  it('to the vote is healed from the other copy, or from the log', () => {
    for (const bytes of [1, 2]) {
      const { restored } = found({ kind: 'flipBits', part: 'hardState', bytes, committed: 0 }, 'a');
      expect(textOf(restored)).toBe(textOf(batch(entries, 'a vote')));
    }
  });

  it('of the newest segment is a loss', () => {
    const { restored } = found({ kind: 'deleteFiles', what: 'newestLog' }, 'a');
    expect(restored.votingBound).not.toBeNull();
  });

  it('is not to be had where there is nothing', () => {
    const fresh = TestDirectory.create();
    fresh.opened();
    const why = (damage: Damage) => {
      const planned = planDamage(fresh.disk(), damage, createSeededRandom('a'));
      return planned.ok ? 'planned' : planned.error;
    };
    expect([
      why({ kind: 'tearTail' }),
      why({ kind: 'flipBits', part: 'log', bytes: 1, committed: 9 }),
      why({ kind: 'flipBits', part: 'newestSnapshot', bytes: 1, committed: 9 }),
      why({ kind: 'deleteFiles', what: 'snapshots' }),
    ]).toEqual([
      'Its log holds no record that could be cut short.',
      'Its log holds no committed entry before its last record.',
      'It has no snapshot yet.',
      'It has no snapshot yet.',
    ]);
  });
});
