// @module-tag slow-file
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { MalformedInput } from '#base/bytes.ts';
import { sampleSize } from '#build/sample-size.ts';
import type { ZnodeRecord } from '../image-records.ts';
import type { Acl } from '../records.ts';
import { create, logWith, setData, type TestLog } from '../testing/log.ts';
import { snapshotFileOf } from '../testing/snapshot-file.ts';
import { SnapshotFileReader } from './file-reader.ts';

const acl = [
  { permissions: 1, scheme: 'world', id: 'anyone' },
  { permissions: 31, scheme: 'ip', id: '127.0.0.1/8' },
];

function sample(): TestLog {
  return logWith(
    create('/a', { data: 'größer' }),
    create('/a/b', { acl }),
    create('/a/box', { mode: 'container' }),
    create('/a/soon', { mode: { ttlMs: 2 ** 33 + 5, isSequential: false } }),
    create('/mine', { mode: 'ephemeral' }),
    setData('/a', 'x'.repeat(70_000)),
  ).log;
}

function read(pieces: Iterable<Uint8Array>): readonly ZnodeRecord<readonly Acl[]>[] {
  const found: ZnodeRecord<readonly Acl[]>[] = [];
  const reader = new SnapshotFileReader({
    znode: (znode) => found.push({ ...znode, data: znode.data?.slice() ?? null }),
  });
  for (const piece of pieces) reader.push(piece);
  reader.finish();
  return found;
}

function* split(bytes: Uint8Array, length: number): Iterable<Uint8Array> {
  for (let at = 0; at < bytes.length; at += length) yield bytes.subarray(at, at + length);
}

describe('a snapshot file', () => {
  it('round-trips all non-ephemeral znodes however the input is split', () => {
    const file = snapshotFileOf(sample().store);
    const znodes = read([file]);
    expect(znodes.map(({ path }) => path).sort()).toEqual([
      '/',
      '/a',
      '/a/b',
      '/a/box',
      '/a/soon',
      '/zookeeper',
      '/zookeeper/config',
      '/zookeeper/quota',
    ]);
    expect(znodes.find(({ path }) => path === '/a/b')?.acl).toEqual(acl);
    expect(znodes.find(({ path }) => path === '/a/soon')?.fields.owner).toBe(-1 - (2 ** 33 + 5));
    expect(znodes.find(({ path }) => path === '/a/box')?.fields.owner).toBe(-1);
    for (const length of [1, 7, 1_000]) expect(read(split(file, length))).toEqual(znodes);
  });

  it('is rejected if truncated, except at the two optional trailers', () => {
    const file = snapshotFileOf(sample().store);
    const lengths = Array.from({ length: 200 }, (_, at) => file.length - 1 - at);
    const accepted = lengths.filter((length) => {
      try {
        return read([file.subarray(0, length)]).length > 0;
      } catch (failure) {
        if (!(failure instanceof MalformedInput)) throw failure;
        return false;
      }
    });
    expect(accepted.map((length) => file.length - length)).toEqual([21, 54]);
  });

  it('is rejected with a message if corrupt', () => {
    const file = snapshotFileOf(sample().store);
    const change = fc.record({ at: fc.nat(file.length - 1), byte: fc.nat(255) });
    const changed = fc.array(change, { minLength: 1, maxLength: 4 }).map((changes) => {
      const bytes = file.slice();
      for (const { at, byte } of changes) bytes[at] = byte;
      return bytes;
    });
    const garbage = fc.uint8Array({ maxLength: 200 });
    fc.assert(
      fc.property(fc.oneof(changed, garbage), (bytes) => {
        try {
          read(split(bytes, 4_096));
          expect(bytes).toEqual(file);
        } catch (failure) {
          if (!(failure instanceof MalformedInput)) throw failure;
          expect(failure.message).not.toBe('');
        }
      }),
      { numRuns: sampleSize({ quick: 50, full: 500 }) },
    );
  });
});
