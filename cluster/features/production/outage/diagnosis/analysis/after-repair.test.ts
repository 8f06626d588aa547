import { expect, it } from 'vitest';
import { opcodes } from '#engine/store/wire/opcodes.ts';
import { examinePaths } from '#features/production/outage/diagnosis/worker/diagnose.ts';
import { create, first, log, second, snapshot } from '#features/shared/copies/testing/small-files.ts';
import { txn } from '#zookeeper-files/format/testing/txn-bytes.ts';
import { collected, epochs, serving } from '../testing/collected.ts';
import { diagnoseFiles, writeEvidence } from '../testing/outages.ts';

const written = create(first + 1, 1);
const closed = txn(first + 2, opcodes.closeSession, () => undefined, { timeMs: first + 2 });
const installed = { ...snapshot(1_001 * first, written), ...epochs('1001', '1001') };
const old = { ...snapshot(0), ...log(written, closed), ...epochs('1', '1') };
const logLine = (level: string, text: string) =>
  `2026-03-01 10:00:00,000 [myid:1] - ${level} [main:QuorumPeer@1148] - ${text}\n`;

it('describes a server with newly installed files by those files', async () => {
  const evidence = collected([{ files: installed }, { files: old }, { files: old }]);
  const { causes } = await diagnoseFiles({
    ...evidence,
    'zk-1/manifest.txt': `${evidence['zk-1/manifest.txt']}newlyInstalled=yes\n`,
    'zk-1/logs/zookeeper.log': `${logLine('ERROR', 'Unable to load database on disk')}java.io.IOException: CRC check failed\n\tat org.apache.zookeeper.server.persistence.FileTxnLog$FileTxnIterator.next(FileTxnLog.java:774)\n`,
  });
  expect(causes.map(({ cause }) => cause)).toContain('corruptLog');
  expect(causes.map(({ cause }) => cause)).not.toContain('unexplainedError');
});

it('counts a closed session as part of an installed snapshot', async () => {
  const { plan } = await diagnoseFiles(collected([{ files: installed }, { files: old }, { files: old }]));
  expect(String(plan?.summary)).toContain('up to zxid 0x100000002');
});

it.each([
  ['0x500000001', false],
  ['0x600000001', true],
])('advises a search for what a client has seen at %s only if no copy has it', async (seen, isAdvised) => {
  const stale = { ...snapshot(0), ...log(written, create(second + 1, 2)), ...epochs('2', '2') };
  const ahead = { ...snapshot(0), ...log(written, create(5 * first + 1, 2)), ...epochs('5', '5') };
  const refusal = `Refusing session request for client /10.0.0.9:5000 as it has seen zxid ${seen} our last zxid is 0x200000001 client must try another server`;
  const examined = await examinePaths(
    [
      writeEvidence({
        ...collected([...serving(stale), { files: ahead }]),
        'zk-1/logs/zookeeper.log': logLine('INFO ', refusal),
      }),
    ],
    {},
  );
  const fault = examined.ok
    ? examined.value.context.faults.find(({ cause }) => cause === 'zxidBehindClients')
    : undefined;
  expect(fault?.advice).toHaveLength(isAdvised ? 2 : 1);
});
