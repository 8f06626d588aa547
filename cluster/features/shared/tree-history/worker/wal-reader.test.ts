import { expect, it } from 'vitest';
import { logIndex, term, zxidOf } from '#base/ids.ts';
import { batch, entry, identity, TestDirectory } from '#engine/wal/testing/directory.ts';
import { countCommitted } from './replay.ts';
import { WalReader } from './wal-reader.ts';

const point = (index: number, ofTerm: number) => ({ index: logIndex(index), term: term(ofTerm) });
const zxidAt = (ofTerm: number, counter: number) => zxidOf(term(ofTerm), counter);
const first = { ...point(1, 1), zxid: zxidAt(1, 0) };
const end = Number.MAX_SAFE_INTEGER;

function logOf(...batches: readonly Parameters<typeof batch>[0][]) {
  const directory = TestDirectory.create();
  const { wal } = directory.mustOpen();
  for (const entries of batches) directory.append(wal, batch(entries));
  return new WalReader(directory.disk(), identity);
}

it('reads the entries that have replaced those of an earlier leader', () => {
  const reader = logOf([entry(1, 'a'), entry(2, 'b'), entry(3, 'c')], [entry(3, 'd', 2)], [entry(4, 'e', 2)]);
  expect(reader.read(first, end, [])).toMatchObject({
    entries: [entry(2, 'b'), entry(3, 'd', 2), entry(4, 'e', 2)],
    zxids: [zxidAt(1, 1), zxidAt(2, 0), zxidAt(2, 1)],
  });
});

it('does not continue a state that its log does not have', () => {
  const reader = logOf([entry(1, 'a'), entry(2, 'b'), entry(3, 'c')]);
  expect(reader.read({ ...point(2, 2), zxid: zxidAt(2, 0) }, end, [])).toBeNull();
});

it('does not use a log that a received snapshot has superseded', () => {
  const reader = logOf([entry(1, 'a'), entry(2, 'b'), entry(3, 'never committed')]);
  expect(reader.read(first, end, [point(3, 2)])).toBeNull();
  expect(reader.read(first, end, [point(3, 1)])?.entries).toHaveLength(2);
});

it('counts only the entries that a committed one follows', () => {
  const zxids = [zxidAt(1, 1), zxidAt(1, 2), zxidAt(1, 3)];
  expect(countCommitted(zxids, [zxidAt(1, 2)])).toBe(2);
  expect(countCommitted(zxids, [zxidAt(2, 5)])).toBe(0);
  expect(countCommitted([...zxids, zxidAt(2, 0)], [zxidAt(2, 5)])).toBe(4);
});
