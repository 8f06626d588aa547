import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, expect, it } from 'vitest';
import { fault } from '#api/faults/faults.ts';
import { temporaryFolder } from '#control/supervisor/testing/temporary-folder.ts';
import { opcodes } from '#engine/store/wire/opcodes.ts';
import { created, dataSet, deleted, txn, txnLog } from '#zookeeper-files/format/testing/txn-bytes.ts';
import { LogScanner } from '#zookeeper-files/log/log-scanner.ts';
import { planZooKeeperDamageJob } from './plan-zookeeper-damage.ts';

/** The original bytes that `flipBits` changes in a log, for each of 50 seeds. */
async function flippedBytes(part: string, log: Uint8Array) {
  const folder = temporaryFolder();
  mkdirSync(join(folder, 'version-2'));
  writeFileSync(join(folder, 'version-2/log.1'), log);
  const flipped: { readonly offset: number; readonly before: number; readonly after: number }[] = [];
  for (let seed = 0; seed < 50; seed += 1) {
    const input = { folder, fault: fault.parse({ kind: 'flipBits', part }), version: '3.8.0' };
    const planned = await planZooKeeperDamageJob({ ...input, seed: `${seed}` });
    assert(planned.ok);
    flipped.push(...planned.value.edits.flatMap((edit) => (edit.kind === 'change' ? edit : [])));
  }
  return flipped;
}

const withValues = txnLog(
  txn(1, opcodes.create, created('/a', { data: 'VVV', childrenCreated: 1 })),
  txn(2, opcodes.setData, dataSet('/a', { data: 'WW', version: 1 })),
  txn(3, opcodes.create, created('/b', { childrenCreated: 2 })),
  txn(4, opcodes.setData, dataSet('/a', { data: 'last', version: 2 })),
);
const charactersOf = (flipped: readonly { readonly before: number }[]) =>
  new Set(flipped.map(({ before }) => String.fromCharCode(before)));

it('damages only the values in a log, and not its last transaction', async () => {
  expect(charactersOf(await flippedBytes('log', withValues))).toEqual(new Set('VW'));
});

it('damages the time of a transaction in a log without values', async () => {
  const timeMs = Buffer.from('XYZ').readUIntBE(0, 3);
  const log = txnLog(txn(1, opcodes.delete, deleted('/a'), { timeMs }));
  expect(charactersOf(await flippedBytes('log', log))).toEqual(new Set('XYZ'));
});

it('makes the length of a record in the middle of a log negative with "recordLength"', async () => {
  const zxids = (await flippedBytes('recordLength', withValues)).map(({ offset, after }) => {
    const log = Buffer.from(withValues).fill(after, offset, offset + 1);
    // ZooKeeper reads the length -1 as the end of the log.
    expect(log.readInt32BE(offset)).toBeLessThan(-1);
    const scanner = new LogScanner(log);
    while (scanner.next());
    expect(scanner.damage).toMatchObject([{ length: log.readInt32BE(offset) }]);
    return scanner.damage[0]?.apparent?.zxid;
  });
  expect(new Set(zxids)).toEqual(new Set([2, 3]));
});

it('also damages the structure of a transaction with "anywhere"', async () => {
  expect(charactersOf(await flippedBytes('anywhere', withValues))).toContain('\0');
});
