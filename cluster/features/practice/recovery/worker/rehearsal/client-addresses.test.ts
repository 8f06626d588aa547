import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { afterEach, assert, beforeEach, expect, it } from 'vitest';
import { opcodes } from '#engine/store/wire/opcodes.ts';
import { compareCopies, latestState } from '#features/shared/copies/compare-copies.ts';
import { serverLinesOf } from '#features/shared/copies/relate-histories.ts';
import { scanPaths } from '#features/shared/copies/scan-copies.ts';
import { storedRecording, writeServers } from '#features/shared/copies/testing/recording.ts';
import { fileHeaderBytes, readLogContent } from '#zookeeper-files/format/txn-log.ts';
import { txn, txnLog } from '#zookeeper-files/format/write-txn.ts';
import { partBytes, removeClientAddresses } from './client-addresses.ts';
import { prepareRehearsalJob } from './prepare-job.ts';

const { stages } = storedRecording('3.9.3');
const clientAddress = /participant;/;
let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'muster-rehearsal-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

async function read(path: string) {
  const scan = await scanPaths([path], { temporaryFolder: folder });
  const { tree } = (await compareCopies(scan, latestState)).tree.imported;
  return { lines: serverLinesOf(tree), znodes: tree.count };
}

async function edited(name: string, bytes: Uint8Array): Promise<Buffer> {
  const file = join(folder, name);
  writeFileSync(file, bytes);
  await removeClientAddresses(file, name.startsWith('log') ? 'log' : 'snapshot');
  return readFileSync(file);
}

it('gives a rehearsal the tree of its copies without their client addresses', async () => {
  const input = writeServers(join(folder, 'input'), stages.final);
  const originals = join(folder, 'originals');
  expect(await prepareRehearsalJob({ paths: [input], originals })).toMatchObject({ ok: true });
  const [before, after] = [await read(input), await read(originals)];
  expect(before.lines.join()).toMatch(clientAddress);
  expect(after).toEqual({ ...before, lines: before.lines.map((line) => line.replace(/;.*/, '')) });
  const files = join(originals, '1/version-2');
  for (const name of readdirSync(files))
    expect(readFileSync(join(files, name), 'latin1')).not.toMatch(clientAddress);
});

it('keeps the compression and the damage of a snapshot', async () => {
  const snapshot = Object.values(stages.final[0] ?? {}).find((bytes) =>
    clientAddress.test(bytes.toString('latin1')),
  );
  assert(snapshot !== undefined);
  const plain = await edited('snapshot.1', snapshot);
  expect(gunzipSync(await edited('snapshot.2.gz', gzipSync(snapshot)))).toEqual(plain);
  const cut = gzipSync(snapshot).subarray(0, -20);
  expect(await edited('snapshot.3.gz', cut)).toEqual(cut);
  const damaged = Buffer.from(snapshot).fill(7, 12, 13);
  expect((await edited('snapshot.4', damaged)).subarray(-80)).toEqual(damaged.subarray(-80));
  expect(plain.subarray(-80)).not.toEqual(snapshot.subarray(-80));
});

it('stores a Snappy snapshot with such addresses uncompressed', async () => {
  const config = Buffer.from('\0\0\0\u0011/zookeeper/config\0\0\0\u0010server.1=a:1:2;3');
  // The block has its length and one literal.
  const block = Buffer.concat([Buffer.of(config.length, (config.length - 1) << 2), config]);
  const header = Buffer.from('\x82SNAPPY\0\0\0\0\x01\0\0\0\x01\0\0\0', 'latin1');
  writeFileSync(join(folder, 'snapshot.1.snappy'), Buffer.concat([header, Buffer.of(block.length), block]));
  await removeClientAddresses(join(folder, 'snapshot.1.snappy'), 'snapshot');
  expect(readdirSync(folder)).toEqual(['snapshot.1']);
  expect(readFileSync(join(folder, 'snapshot.1'), 'utf8')).toBe(String(config).replace(';3', '\n\n'));
});

it.each([10, 40])(
  'removes them from a file of several parts, %i bytes before the end of one',
  async (bytes) => {
    const config = '\0\0\0\u0011/zookeeper/config\0\0\0\u0020server.1=zk-1:2888:3888;zk1:2181';
    const file = await edited(
      'snapshot.1',
      Buffer.concat([Buffer.alloc(partBytes - bytes), Buffer.from(config)]),
    );
    expect(file.toString('latin1', partBytes - bytes)).toBe(config.replace(/;.*/, '\n'.repeat(9)));
  },
);

it('removes them from a reconfiguration in a log', async () => {
  const reconfig = txn(1, opcodes.reconfig, (writer) => {
    writer.writeString('/zookeeper/config');
    writer.writeString('server.1=zk-1:2888:3888:participant;0.0.0.0:2181\nversion=1');
    writer.writeInt32(-1);
  });
  const log = await edited('log.1', txnLog(reconfig));
  expect(readLogContent(log, fileHeaderBytes).kind).toBe('txn');
  expect(log.toString('latin1')).toMatch(/3888:participant\n+version=1/);
});
