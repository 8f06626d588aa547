// @module-tag slow-file
import { expect, it, vi } from 'vitest';
import { fail } from '#base/result.ts';
import { Refusal } from '#control/jobs/unusable-file.ts';
import { temporaryFolder } from '#control/supervisor/testing/temporary-folder.ts';
import { follower, hostOf, type Server } from '#features/production/outage/backups/testing/recorded-hosts.ts';
import type { Host } from '#features/production/outage/hosts/host.ts';
import { create, first, log, second, snapshot } from '#features/shared/copies/testing/small-files.ts';
import { remoteBackupErrors } from '#i18n/messages/remote-backup.en.ts';
import { readServer } from './read-server.ts';

/** Returns the zxid of the tree, or the reason why the server is not used. */
async function read(host: Host, zxids: readonly number[] = [], signal = new AbortController().signal) {
  const request = { folder: temporaryFolder(), newestSnapshots: 1, zxids, signal, onProgress: vi.fn() };
  const tree = await readServer(host, request);
  return tree.ok ? tree.value.zxid : String(tree.error);
}

const host = (server: Partial<Server>) => hostOf({ ...follower, ...server }, 0);
const twoWrites = { ...snapshot(first), ...log(create(first + 1, 1), create(first + 2, 2)) };
const isBehind = expect.stringContaining('has not applied');

it.each([
  ['has applied every transaction', 1, first + 2, [first + 2], first + 2],
  ['has only logged the last one', 1, first + 1, [first + 2], isBehind],
  ['has stopped serving', 1, null, [0], isBehind],
  ['has joined the new epoch', 2, first + 2, [second], first + 2],
  ['has not joined the new epoch', 1, first + 2, [second], isBehind],
  ['reports the new epoch, but lacks the end of the last', 2, second, [second, first + 3], isBehind],
])('judges a server that %s', async (_, epoch, zxid, required, expected) => {
  const files = { ...twoWrites, currentEpoch: Buffer.from(String(epoch)) };
  expect(await read(host({ files, zxid }), required)).toEqual(expected);
});

it('skips an invalid snapshot without a digest only within one epoch', async () => {
  const invalid = { 'snapshot.0': Buffer.of(), 'snapshot.100000002': Buffer.from('ZKSN') };
  const nextEpoch = log(create(second + 1, 3));
  expect(await read(host({ files: { ...twoWrites, ...invalid } }))).toBe(first + 2);
  expect(await read(host({ files: { ...twoWrites, ...nextEpoch } }))).toBe(second + 1);
  const files = { ...twoWrites, ...invalid, ...nextEpoch };
  expect(await read(host({ files }))).toContain('no digest');
  expect(await read(host({ files, zxid: null }))).toContain('no digest');
});

it('uses no files of a failed transfer', async () => {
  const whole = host({ files: twoWrites });
  const error = remoteBackupErrors.interrupted();
  const collect: Host['collect'] = (request) => whole.collect(request).then(() => fail(error));
  expect(await read({ ...whole, collect })).toContain(String(error.what));
});

it('refuses a snapshot above the memory limit, and stops loading a tree when interrupted', async () => {
  const creates = Array.from({ length: 50_000 }, (_, index) => create(first + index + 1, index + 1));
  const zxid = first + creates.length;
  const large = host({ files: snapshot(zxid, ...creates), zxid });
  await expect(read(large, [], AbortSignal.abort())).rejects.toThrow(Refusal);
  vi.stubEnv('MUSTER_TREE_MEMORY_MIB', '1');
  const files = { ...twoWrites, 'snapshot.100000002': Buffer.alloc(2 ** 21) };
  await expect(read(host({ files }))).rejects.toThrow(Refusal);
});
