// Runs the routine's commands with ZooKeeper's own toolkit, on files whose history is known.
import { join } from 'node:path';
import { assert, beforeAll, describe, expect, it } from 'vitest';
import { hostContext, stateFolder } from '#control/console-server/state-folder.ts';
import { findInstallation, type Installation } from '#control/drivers/zookeeper/installation.ts';
import { writeScripts } from '#control/drivers/zookeeper/scripts.ts';
import { ServerDirectory, writeServerFile } from '#control/drivers/zookeeper/server-directory.ts';
import { temporaryFolder } from '#control/supervisor/testing/temporary-folder.ts';
import { opcodes } from '#engine/store/wire/opcodes.ts';
import { dataSet, txn, txnLog } from '#zookeeper-files/format/testing/txn-bytes.ts';
import { isZooKeeperMissing } from '../../e2e/testing/zookeeper-ensemble.ts';
import { answerIn, diskIn } from './examine.ts';
import { ServerShell } from './server-shell.ts';

type Files = Readonly<Record<string, Uint8Array | string>>;
let installation: Installation;

function logOf(zxids: readonly number[], session = 7n, data = 'several\nlines\nand\0binary\ndata'): Files {
  const write = dataSet('/a', { data, version: 1 });
  const records = zxids.map((zxid) => txn(zxid, opcodes.setData, write, { session, timeMs: 1e12 }));
  return { [`log.${zxids[0]?.toString(16)}`]: txnLog(...records) };
}

/** Gives the record at this index a length that ZooKeeper rejects. All records have the same size. */
function withWrongLength(log: Files, index: number): Files {
  const [name = '', content = ''] = Object.entries(log)[0] ?? [];
  const bytes = Buffer.from(content);
  bytes[16 + index * (bytes.readInt32BE(24) + 13) + 8] = 0x40;
  return { [name]: bytes };
}

const zxids = (first: number, last: number) =>
  Array.from({ length: last - first + 1 }, (_, at) => 0x100000000 + first + at);

function serverWith(files: Files, id = 1): ServerShell {
  const directory = new ServerDirectory(join(temporaryFolder(), 'Application Support'), id);
  writeScripts(directory, installation, { clientPort: 0, proxyPort: 0 });
  const installed = { '../myid': String(id), '../../conf/zoo.cfg': 'dataDir=./data\n', ...files };
  for (const [name, content] of Object.entries(installed))
    writeServerFile(join(directory.path, 'data/version-2', name), content);
  return new ServerShell(directory);
}

const readDisk = async (shell: ServerShell) => diskIn(await shell.type('last'));

/** Searches a second server for the IDs of a first one. */
async function search(wanted: Files, files: Files): Promise<string> {
  const { ids } = await readDisk(serverWith(wanted));
  return serverWith(files, 2).type('find', { ID: ids });
}

describe.skipIf(isZooKeeperMissing)('the routine', { tags: ['posix'], timeout: 120_000 }, () => {
  beforeAll(async () => {
    const found = await findInstallation({ stateFolder: stateFolder(hostContext()) });
    assert(found.ok);
    installation = found.value;
  });

  it.each<[string, Files, number]>([
    ['no files', {}, 0],
    [
      'a snapshot that is newer than its log',
      { ...logOf([0x100000001]), 'snapshot.200000009': 'tree/' },
      0x200000009,
    ],
    [
      'a newest log that is listed first',
      { ...logOf([0x1000000001]), ...logOf([0x900000001]) },
      0x1000000001,
    ],
    [
      'a newest log without a header',
      { ...logOf([0x100000001, 0x100000002]), 'log.100000003': '' },
      0x100000002,
    ],
  ])('finds the last zxid of a server with %s', async (_, files, lastZxid) => {
    expect(await readDisk(serverWith(files))).toMatchObject({ lastZxid });
  });

  it('puts the server, its epoch and the time into the ID', async () => {
    const { ids } = await readDisk(serverWith({ ...logOf([0x100000001]), currentEpoch: '3' }));
    expect(ids).toEqual([expect.stringMatching(/^0x100000001\/0x7\/\w+@1\/3\/1000000000$/)]);
  });

  it('converts the times of the tool back to UTC', async () => {
    const times = [
      '2024-02-28T23:59:59Z',
      '2024-02-29T12:00:00Z',
      '2026-12-31T23:30:00Z',
      '2027-03-01T00:00:01Z',
    ];
    const write = dataSet('/a', { data: '', version: 1 });
    const records = times.map((time, at) =>
      txn(0x100000001 + at, opcodes.setData, write, { timeMs: Date.parse(time) }),
    );
    const listed = await serverWith({ 'log.100000001': txnLog(...records) }).type('writes', { EPOCH: '1' });
    expect(listed.match(/(?<= )\d+\/.* UTC/g)?.map(Date.parse)).toEqual(times.map(Date.parse));
  });

  it('reads only the logs that a start would load', async () => {
    const logs = zxids(1, 30).map((zxid) => logOf([zxid]));
    const { lastZxid, last } = await readDisk(
      serverWith(Object.assign({ 'snapshot.10000001d': 'tree/' }, ...logs)),
    );
    expect([lastZxid, last.match(/zkTxnLogToolkit/g)?.length]).toEqual([0x10000001e, 2]);
  });

  it.each([
    [
      'a status of the script',
      '\nFAILED: x\nUnknown: x\nDamaged: x\nNO_TOOL\nsh: jq: command not found\nVerified\n',
    ],
    [
      'the output of the tool',
      "\n1/4/27, 2:34:31 PM UTC session 0x7 cxid 0x1 zxid 0x100000004 delete '/a\nCRC ERROR - 1/4/27, 2:34:31 PM UTC session 0x7 cxid 0x1 zxid 0x900000001 error -1\nEOF reached after 1 txns.\n",
    ],
    ['3 MB', 'x'.repeat(3_000_000)],
  ])('reads an intact log whose values have %s', async (_, value) => {
    const { lastZxid, last } = await readDisk(serverWith(logOf(zxids(1, 3), 7n, value)));
    expect([lastZxid, answerIn(last)], last).toEqual([0x100000003, 'yes']);
    expect(last).not.toMatch(/FAILED|Unknown|Damaged|Verified/);
  });

  it.each<[string, Files, string]>([
    ['a missing log', { ...logOf(zxids(1, 2)), ...logOf(zxids(5, 6)) }, 'no'],
    ['no log after its snapshot', { 'snapshot.100000002': 'tree/', ...logOf(zxids(5, 6)) }, 'no'],
    [
      'an incomplete snapshot in place of a log',
      { 'snapshot.100000004': 'tree', ...logOf(zxids(5, 6)) },
      'no',
    ],
    [
      'a snapshot in place of a log',
      { ...logOf(zxids(1, 2)), 'snapshot.100000004': 'tree/', ...logOf(zxids(5, 6)) },
      'yes',
    ],
    ['a later epoch', { ...logOf(zxids(1, 2)), ...logOf([0x300000001]) }, 'yes'],
    ['a later epoch without its beginning', { ...logOf(zxids(1, 2)), ...logOf([0x300000002]) }, 'no'],
    ['a log that the tool cannot read', withWrongLength(logOf(zxids(1, 4)), 2), 'unknown'],
    [
      'such a log before another',
      { ...withWrongLength(logOf(zxids(1, 4)), 2), ...logOf(zxids(5, 6)) },
      'unknown',
    ],
  ])('answers whether the logs can be read without a gap on a server with %s', async (_, files, answer) => {
    const { last } = await readDisk(serverWith(files));
    expect([answerIn(last), last.includes('Damaged')], last).toEqual([answer, answer === 'no']);
  });

  it.each<[string, Files, string]>([
    ['has all that can be read', logOf(zxids(1, 4)), 'unknown'],
    ['lacks some of that', logOf(zxids(1, 1)), 'no'],
  ])('never confirms a log that the tool cannot read, on a server that %s', async (_, files, answer) => {
    expect(answerIn(await search(withWrongLength(logOf(zxids(1, 4)), 2), files))).toBe(answer);
  });

  it.each<[string, Files, RegExp]>([
    ['continued the history', logOf([0x100000001, 0x100000002, 0x200000001]), /Answer: yes/],
    [
      'was restored and began a later epoch',
      logOf([0x100000001, 0x200000001]),
      /is not among the 2.*Answer: no/s,
    ],
    [
      'was emptied and reused the epoch',
      logOf([0x100000001, 0x100000002], 8n),
      /another transaction.*Answer: no/s,
    ],
    ['has only a later snapshot', { 'snapshot.200000009': 'tree/' }, /hides its history.*Answer: unknown/s],
    [
      'has purged its older logs',
      { 'snapshot.100000400': 'tree/', ...logOf([0x100000400]) },
      /do not cover.*Answer: unknown/s,
    ],
    [
      'has logged it, and then received the snapshot of another history',
      { ...logOf([0x100000001, 0x100000002]), 'snapshot.200000000': 'tree/', ...logOf([0x200000001]) },
      /Answer: unknown/,
    ],
    [
      'has logged it, and then taken its own snapshot',
      { ...logOf([0x100000001, 0x100000002, 0x100000003]), 'snapshot.100000003': 'tree/' },
      /Answer: yes/,
    ],
  ])('looks for the last transaction on a server that %s', async (_, files, result) => {
    expect(await search(logOf([0x100000001, 0x100000002]), files)).toMatch(result);
  });

  it('notices transactions that a server has only in a snapshot', async () => {
    const wanted = { ...logOf([0x100000001]), 'snapshot.100000009': 'tree/' };
    expect(await search(wanted, logOf([0x100000001, 0x200000001]))).toContain('Answer: no');
  });

  it('shows each kind of warning once, however often another is repeated', async () => {
    const line = (level: string, text: string) =>
      `2026-05-01 12:00:00,000 [myid:] - ${level} [main:A@1] - ${text}\n`;
    const refusal = (port: number) =>
      line('INFO', `Refusing session request for client /10.0.0.7:${port} as it has seen zxid 0x20000004f`);
    const log = [
      line('INFO', 'LEADING - LEADER ELECTION TOOK - 214 MS'),
      ...Array.from({ length: 90 }, (_, index) => refusal(50_000 + index)),
      ...Array.from({ length: 90 }, (_, index) => line('WARN', `Cannot open channel to ${4 + (index % 2)}`)),
    ];
    const shown = await serverWith({ '../../log/zookeeper.log': log.join('') }).type('readLog');
    expect(shown.split('\n').slice(2)).toEqual(
      ['LEADING', ':50089 as it has seen', 'channel to 4', 'channel to 5', '4 kinds'].map((part) =>
        expect.stringContaining(part),
      ),
    );
  });
});
