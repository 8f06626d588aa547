// @module-tag sampled
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Entry } from '#base/entry.ts';
import { walSegmentBytesMax } from '#base/limits.ts';
import { sampleSize } from '#build/sample-size.ts';
import type { PersistBatch } from '#engine/ports/consensus.ts';
import { type Disk, DiskFailure } from '#engine/ports/disk.ts';
import { openWal } from './open.ts';
import { batch, entry, formatLog, identity, TestDirectory } from './testing/directory.ts';

describe('the write-ahead log', () => {
  it('restores appended data and increments the boot count on each open', () => {
    const directory = TestDirectory.create();
    const first = directory.mustOpen();
    expect({ life: first.life, restored: first.restored, tornTail: first.tornTail }).toEqual({
      life: 1,
      restored: {
        hardState: null,
        base: { index: 0, term: 0 },
        entries: [],
        snapshot: null,
        votingBound: null,
      },
      tornTail: null,
    });
    directory.append(first.wal, batch([entry(1, 'a'), entry(2, 'b')], 'vote 1'));
    directory.append(first.wal, batch([entry(3, 'c')]), batch([], 'vote 2'));
    const second = directory.mustOpen();
    expect(second.life).toBe(2);
    expect(formatLog(second.restored)).toBe(
      formatLog(batch([entry(1, 'a'), entry(2, 'b'), entry(3, 'c')], 'vote 2')),
    );
    expect(directory.mustOpen().life).toBe(3);
  });

  it('overwrites the suffix when an index is appended again', () => {
    const directory = TestDirectory.create();
    const { wal } = directory.mustOpen();
    directory.append(wal, batch([entry(1, 'a'), entry(2, 'b'), entry(3, 'c')]));
    directory.append(wal, batch([entry(2, 'other', 2)]));
    expect(formatLog(directory.mustOpen().restored)).toBe(
      formatLog(batch([entry(1, 'a'), entry(2, 'other', 2)])),
    );
  });

  it('makes any number of batches durable with one write and one sync', () => {
    const directory = TestDirectory.create();
    const calls: number[] = [];
    const opened = openWal(countingDisk(directory.disk(), calls), identity);
    if (!opened.ok) throw new Error(String(opened.error.what));
    const batches = Array.from({ length: 50 }, (_, at) => batch([entry(at + 1, 'x')], `vote ${at}`));
    directory.append(opened.value.wal, ...batches);
    expect(calls).toEqual([1]);
    expect(directory.mustOpen().restored.entries).toHaveLength(50);
  });

  it('starts a new segment at the size limit and replays across segments', () => {
    const directory = TestDirectory.create();
    const { wal } = directory.mustOpen();
    const half = new Uint8Array(walSegmentBytesMax / 2).fill(7);
    const large = (index: number): Entry => ({ ...entry(index, ''), payload: half });
    directory.append(wal, batch([large(1)], 'vote'));
    directory.append(wal, batch([large(2)]));
    directory.append(wal, batch([entry(3, 'in the next segment')]));
    expect([...directory.files().keys()].filter((path) => path.startsWith('log/'))).toEqual([
      'log/000000000001.wal',
      'log/000000000002.wal',
      'log/000000000003.wal',
    ]);
    const { restored } = directory.mustOpen();
    expect(restored.entries.map(({ index, payload }) => [index, payload.length])).toEqual([
      [1, half.length],
      [2, half.length],
      [3, 'in the next segment'.length],
    ]);
    expect(restored.hardState).toEqual(batch([], 'vote').hardState);
  });

  it('syncs the unsynced writes of a killed process on open', () => {
    for (let run = 0; run < 20; run += 1) {
      const directory = TestDirectory.create(`run ${run}`);
      const { wal } = directory.mustOpen();
      wal.append([batch([entry(1, 'written, not synced')])], () => undefined);
      const seen = formatLog(directory.mustOpen().restored); // still in the page cache
      expect(seen).toBe(formatLog(batch([entry(1, 'written, not synced')])));
      directory.crash();
      expect(formatLog(directory.mustOpen().restored)).toBe(seen);
    }
  });

  it('returns an error if the disk fails during open', () => {
    const disk = TestDirectory.create().disk();
    const full = {
      ...disk,
      replace: (path: string) => {
        throw new DiskFailure('noSpace', path, 'no space left');
      },
    };
    expect(openWal(full, identity)).toMatchObject({ ok: false, error: { code: 'noSpace' } });
  });
});

describe('the write-ahead log against a model', () => {
  const step = fc.oneof(
    {
      weight: 6,
      arbitrary: fc.record({ kind: fc.constant('append' as const), back: fc.nat(3), count: fc.nat(4) }),
    },
    { weight: 2, arbitrary: fc.record({ kind: fc.constant('vote' as const) }) },
    { weight: 1, arbitrary: fc.record({ kind: fc.constant('reopen' as const) }) },
    { weight: 1, arbitrary: fc.record({ kind: fc.constant('close' as const) }) },
    { weight: 2, arbitrary: fc.record({ kind: fc.constant('powerCut' as const), count: fc.nat(4) }) },
  );

  it('keeps acknowledged data, and recovers all, none or only the vote of an interrupted append', () => {
    fc.assert(
      fc.property(fc.array(step, { maxLength: 30 }), fc.string(), (steps, seed) => {
        const directory = TestDirectory.create(seed);
        let model = batch([]);
        let { wal } = directory.mustOpen();
        for (const [at, action] of steps.entries()) {
          if (action.kind === 'append' || action.kind === 'vote') {
            const back = action.kind === 'append' ? action.back : 0;
            const count = action.kind === 'append' ? action.count : 0;
            const added = createBatch(model, { at, back, count });
            directory.append(wal, added);
            model = merge(model, added);
            continue;
          }
          const added = createBatch(model, {
            at,
            back: 0,
            count: action.kind === 'powerCut' ? action.count : 0,
          });
          if (action.kind === 'close') wal.close();
          if (action.kind === 'powerCut') {
            wal.append([added], () => undefined);
            directory.crash();
          }
          const opened = directory.mustOpen();
          wal = opened.wal;
          const found = formatLog(opened.restored);
          const voted = merge(model, { ...added, entries: [] });
          const allowed = action.kind === 'powerCut' ? [model, voted, merge(model, added)] : [model];
          expect(allowed.map((state) => formatLog(state))).toContain(found);
          model = allowed.find((state) => formatLog(state) === found) ?? model;
        }
        expect(formatLog(directory.mustOpen().restored)).toBe(formatLog(model));
      }),
      { numRuns: sampleSize({ quick: 50, full: 200 }) },
    );
  });
});

function createBatch(
  model: PersistBatch,
  { at, back, count }: { readonly at: number; readonly back: number; readonly count: number },
): PersistBatch {
  const first = Math.max(1, model.entries.length + 1 - back);
  const entries = Array.from({ length: count }, (_, n) => entry(first + n, `step ${at}`, at));
  return batch(entries, count % 2 === 0 ? `vote ${at}` : null);
}

function merge(model: PersistBatch, added: PersistBatch): PersistBatch {
  const from = added.entries[0]?.index ?? model.entries.length + 1;
  return {
    hardState: added.hardState ?? model.hardState,
    entries: [...model.entries.slice(0, from - 1), ...added.entries],
  };
}

/** Records the chunk count of each append. One append is one write and one fsync. */
function countingDisk(disk: Disk, calls: number[]): Disk {
  return {
    ...disk,
    openAppend: (path) => {
      const file = disk.openAppend(path);
      return {
        append: (chunks, done) => {
          calls.push(chunks.length);
          file.append(chunks, done);
        },
        close: () => file.close(),
      };
    },
  };
}
