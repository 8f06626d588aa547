import { describe, expect, it } from 'vitest';
import type { Entry } from '../base/entry.ts';
import { logIndex, term } from '../base/ids.ts';
import { SettledEntries } from './settled-entries.ts';

function entry(index: number, over: { readonly term?: number; readonly bytes?: number } = {}): Entry {
  const payload = new Uint8Array(over.bytes ?? index % 5).fill(index);
  return {
    index: logIndex(index),
    term: term(over.term ?? 1),
    kind: index % 97 === 0 ? 'noop' : 'command',
    payload,
  };
}

function settle(entries: readonly Entry[]): SettledEntries {
  const settled = new SettledEntries();
  for (let done = 0; done < entries.length; ) done += settled.add(entries.slice(done));
  return settled;
}

describe('PackedEntries', () => {
  it('preserves entries across terms, kinds and runs', () => {
    const entries = Array.from({ length: 1_000 }, (_, at) => entry(at + 11, { term: at < 500 ? 1 : 3 }));
    const settled = settle(entries);
    expect(entries.map(({ index }) => settled.at(index))).toEqual(entries);
    expect(entries.map(({ index }) => settled.termAt(index))).toEqual(entries.map((one) => one.term));
    expect([settled.at(logIndex(10)), settled.termAt(logIndex(1_011))]).toEqual([null, null]);
  });

  it('limits the bytes packed per call', () => {
    const large = Array.from({ length: 20 }, (_, at) => entry(at + 1, { bytes: 100_000 }));
    expect(new SettledEntries().add(large)).toBe(3);
  });

  it('compacts a prefix and keeps the remaining entries', () => {
    const entries = Array.from({ length: 900 }, (_, at) => entry(at + 1));
    const settled = settle(entries);
    settled.compactTo(logIndex(600));
    expect(settled.at(logIndex(1))).toBeNull();
    expect(entries.slice(599).map(({ index }) => settled.at(index))).toEqual(entries.slice(599));
  });
});
