/** Ways to damage or rearrange the files of a ZooKeeper server, each with the expected result of `wal verify`. */

import {
  copyFileSync,
  cpSync,
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { opcodes } from '#engine/store/wire/opcodes.ts';
import { created, txn, txnLog } from '#zookeeper-files/format/testing/txn-bytes.ts';
import { readTxnLog } from '#zookeeper-files/testing/read-txn-log.ts';

/**
 * A server that ran in three epochs. It wrote a snapshot at the start of each and then three logs, so the newest
 * snapshot follows log 5, and logs 6 to 8 are replayed.
 */
export interface ServerFiles {
  readonly data: string;
  /** `data/version-2`. */
  readonly folder: string;
  /** An empty folder. */
  readonly dataLogDir: string;
  readonly lastZxid: number;
  /** Paths, by position from the oldest. */
  log(index: number): string;
  snapshot(index: number): string;
}

type Condition = 'intact' | 'outdated' | 'misconfigured' | 'damaged' | 'empty';
type Row = readonly [title: string, condition: Condition, change: (files: ServerFiles) => void];

const allLogs = [0, 1, 2, 3, 4, 5, 6, 7, 8];
const allSnapshots = [0, 1, 2];

function edit(path: string, change: (bytes: Buffer) => Uint8Array): void {
  writeFileSync(path, change(readFileSync(path)));
}

function flip(path: string, offset: number, mask = 1): void {
  edit(path, (bytes) => bytes.fill(bytes.readUint8(offset) ^ mask, offset, offset + 1));
}

/** The offset of a record. A negative index counts from the end. */
function record(path: string, index: number): number {
  return [...readTxnLog(readFileSync(path))].at(index)?.offset ?? Number.NaN;
}

function remove(...paths: readonly string[]): void {
  for (const path of paths) rmSync(path);
}

function move(paths: readonly string[], folder: string): void {
  mkdirSync(folder, { recursive: true });
  for (const path of paths) renameSync(path, join(folder, basename(path)));
}

function compress(path: string, suffix: string): void {
  edit(path, gzipSync);
  renameSync(path, `${path}${suffix}`);
}

function nextLog({ folder, lastZxid }: ServerFiles, distance = 1): string {
  return join(folder, `log.${(lastZxid + distance).toString(16)}`);
}

const fileFaults: Readonly<Record<string, (path: string) => void>> = {
  empty: (path) => truncateSync(path, 0),
  'cut inside its header': (path) => truncateSync(path, 10),
  'filled with zeros': (path) => edit(path, (bytes) => bytes.fill(0)),
  'changed in one bit': (path) => flip(path, 50),
};

const recordFaults: Readonly<Record<string, (path: string, offset: number) => void>> = {
  'has a wrong checksum': (path, offset) => flip(path, offset + 7),
  'has a negative length': (path, offset) => flip(path, offset + 8, 0x80),
  'has a length above jute.maxbuffer': (path, offset) => flip(path, offset + 9, 0x40),
  'has a length that ends in the padding': (path, offset) => flip(path, offset + 10, 0x10),
  'has a length that ends after the file': (path, offset) => flip(path, offset + 9, 0x08),
  'starts with zeros': (path, offset) => edit(path, (bytes) => bytes.fill(0, offset, offset + 40)),
};

const targets: Readonly<Record<string, (files: ServerFiles) => string>> = {
  'an old log': (f) => f.log(1),
  'the log before the snapshot': (f) => f.log(5),
  'a replayed log': (f) => f.log(7),
  'the newest log': (f) => f.log(8),
  'an old snapshot': (f) => f.snapshot(1),
  'the newest snapshot': (f) => f.snapshot(2),
};

const logRows: readonly Row[] = [
  ...Object.entries(recordFaults).flatMap(([fault, apply]) =>
    [7, 8].map(
      (index): Row => [
        `a record of log ${index} ${fault}`,
        'damaged',
        (f) => apply(f.log(index), record(f.log(index), 1)),
      ],
    ),
  ),
  ['an empty log follows the newest', 'damaged', (f) => writeFileSync(nextLog(f), '')],
  ['two empty logs follow', 'damaged', (f) => [1, 2].map((at) => writeFileSync(nextLog(f, at), ''))],
  ['an empty log has a low zxid', 'damaged', (f) => writeFileSync(join(f.folder, 'log.ff'), '')],
  ['a log with only a header follows', 'intact', (f) => writeFileSync(nextLog(f), txnLog().subarray(0, 16))],
  ['a folder is named like a log', 'damaged', (f) => mkdirSync(nextLog(f))],
  ['the last record is torn', 'outdated', (f) => truncateSync(f.log(8), record(f.log(8), -1) + 20)],
  ['a replayed log is torn', 'damaged', (f) => truncateSync(f.log(7), record(f.log(7), 2) + 20)],
  ['an old log is missing', 'intact', (f) => remove(f.log(1))],
  ['the first replayed log is missing', 'damaged', (f) => remove(f.log(6))],
  ['a replayed log is missing', 'damaged', (f) => remove(f.log(7))],
  ['the newest log is missing', 'outdated', (f) => remove(f.log(8))],
  ['all logs are missing', 'outdated', (f) => remove(...allLogs.map(f.log))],
  [
    'the logs of an epoch and the next snapshot are missing',
    'damaged',
    (f) => remove(...[3, 4, 5].map(f.log), f.snapshot(2)),
  ],
  ['an old log is compressed', 'damaged', (f) => compress(f.log(1), '.gz')],
  ['a replayed log is compressed', 'damaged', (f) => compress(f.log(7), '.gz')],
  ['the newest log is renamed to .bak', 'intact', (f) => renameSync(f.log(8), `${f.log(8)}.bak`)],
  ['a log has a copy named .bak', 'damaged', (f) => copyFileSync(f.log(7), `${f.log(7)}.bak`)],
  ['a log has a copy without a zxid', 'intact', (f) => copyFileSync(f.log(7), join(f.folder, 'log.bak'))],
  ['a log has a corrupt copy', 'damaged', (f) => writeFileSync(`${f.log(8)}.corrupt`, Buffer.alloc(100))],
  ['the newest log is repeated under a later name', 'intact', (f) => copyFileSync(f.log(8), nextLog(f))],
  ['an earlier log is repeated under a later name', 'damaged', (f) => copyFileSync(f.log(7), nextLog(f))],
  ['a log is renamed to an earlier zxid', 'damaged', (f) => renameSync(f.log(8), join(f.folder, 'log.2'))],
  [
    'a transaction exceeds jute.maxbuffer',
    'misconfigured',
    (f) => {
      const large = created('/large', { data: 'x'.repeat(2_200_000), childrenCreated: null });
      writeFileSync(nextLog(f), txnLog(txn(f.lastZxid + 1, opcodes.create, large)));
    },
  ],
];

const snapshotRows: readonly Row[] = [
  [
    'the newest snapshot is cut in half',
    'damaged',
    (f) => edit(f.snapshot(2), (bytes) => bytes.subarray(0, bytes.length / 2)),
  ],
  [
    'the newest snapshot has trailing zeros',
    'damaged',
    (f) => edit(f.snapshot(2), (bytes) => Buffer.concat([bytes, Buffer.alloc(512)])),
  ],
  ['the newest snapshot is missing', 'intact', (f) => remove(f.snapshot(2))],
  ['old files are purged', 'intact', (f) => remove(...[0, 1].map(f.snapshot), ...[0, 1, 2, 3, 4].map(f.log))],
  ['all snapshots are missing', 'damaged', (f) => remove(...allSnapshots.map(f.snapshot))],
  ['all snapshots are empty', 'damaged', (f) => allSnapshots.map((at) => truncateSync(f.snapshot(at), 0))],
  ['all snapshots are corrupt', 'damaged', (f) => allSnapshots.map((at) => flip(f.snapshot(at), 50))],
  [
    'only an empty snapshot is left',
    'damaged',
    (f) => [remove(...allLogs.map(f.log), f.snapshot(0), f.snapshot(1)), truncateSync(f.snapshot(2), 0)],
  ],
  [
    'the newest snapshot is corrupt and its logs are missing',
    'damaged',
    (f) => [remove(...[5, 6, 7, 8].map(f.log)), flip(f.snapshot(2), 50)],
  ],
  [
    'all snapshots are compressed',
    'intact',
    (f) => allSnapshots.map((at) => compress(f.snapshot(at), '.gz')),
  ],
  [
    'compressed snapshots lack the extension',
    'damaged',
    (f) => allSnapshots.map((at) => compress(f.snapshot(at), '')),
  ],
  [
    'plain snapshots are named .gz',
    'damaged',
    (f) => allSnapshots.map(f.snapshot).map((path) => renameSync(path, `${path}.gz`)),
  ],
  [
    'all snapshots are named .bak',
    'intact',
    (f) => allSnapshots.map(f.snapshot).map((path) => renameSync(path, `${path}.bak`)),
  ],
  ['an old snapshot replaces the newest', 'damaged', (f) => copyFileSync(f.snapshot(1), f.snapshot(2))],
  [
    'an old snapshot is named after the last transaction',
    'damaged',
    (f) => copyFileSync(f.snapshot(1), join(f.folder, `snapshot.${f.lastZxid.toString(16)}`)),
  ],
];

/** Null deletes a file. The server's epoch is 3. */
const numberFiles: readonly (readonly [Condition, Readonly<Record<string, string | null>>])[] = [
  ['intact', { currentEpoch: null }],
  ['intact', { acceptedEpoch: null }],
  ['intact', { currentEpoch: null, acceptedEpoch: null }],
  ['intact', { currentEpoch: '7\r\n', acceptedEpoch: '9\n' }],
  ['intact', { currentEpoch: '2', 'currentEpoch.tmp': '3' }],
  ['damaged', { currentEpoch: '2', 'currentEpoch.tmp': '' }],
  ['damaged', { currentEpoch: '2' }],
  ['damaged', { currentEpoch: '4' }],
  ['damaged', { currentEpoch: '4', acceptedEpoch: null }],
  ['damaged', { currentEpoch: '' }],
  ['damaged', { currentEpoch: '3 ' }],
  ['damaged', { acceptedEpoch: '2' }],
  ['damaged', { acceptedEpoch: '\0' }],
  ['damaged', { '../myid': null }],
  ['damaged', { '../myid': '' }],
  ['damaged', { '../myid': '2' }],
];

const everyFile = (f: ServerFiles) => [...allLogs.map(f.log), ...allSnapshots.map(f.snapshot)];

export const rowsWithOneDirectory: readonly Row[] = [
  ['nothing is changed', 'intact', () => undefined],
  ...Object.entries(targets).flatMap(([target, select]) =>
    Object.entries(fileFaults).map(
      ([fault, apply]): Row => [`${target} is ${fault}`, 'damaged', (f) => apply(select(f))],
    ),
  ),
  ...logRows,
  ...snapshotRows,
  ...numberFiles.map(
    ([condition, contents]): Row => [
      `the files hold ${JSON.stringify(contents)}`,
      condition,
      ({ folder }) => {
        for (const [name, text] of Object.entries(contents))
          if (text === null) remove(join(folder, name));
          else writeFileSync(join(folder, name), text);
      },
    ],
  ),
  ['all snapshots and logs are missing', 'empty', (f) => remove(...everyFile(f))],
  ['the files are beside version-2', 'misconfigured', (f) => move(everyFile(f), f.data)],
  [
    'the files are in version-2/version-2',
    'misconfigured',
    (f) => move(everyFile(f), join(f.folder, 'version-2')),
  ],
  ['a copy of the files is beside version-2', 'intact', (f) => cpSync(f.folder, f.data, { recursive: true })],
];

const logFolder = ({ dataLogDir }: ServerFiles) => join(dataLogDir, 'version-2');

export const rowsWithDataLogDir: readonly Row[] = [
  ['the logs are in dataLogDir', 'intact', (f) => move(allLogs.map(f.log), logFolder(f))],
  ['the logs are still in dataDir', 'misconfigured', () => undefined],
  ['one log is still in dataDir', 'misconfigured', (f) => move(allLogs.slice(1).map(f.log), logFolder(f))],
  [
    'the logs are in dataLogDir, outside version-2',
    'misconfigured',
    (f) => move(allLogs.map(f.log), f.dataLogDir),
  ],
  ['all files are in dataLogDir', 'misconfigured', (f) => move(everyFile(f), logFolder(f))],
  [
    'the two directories are swapped',
    'misconfigured',
    (f) => move(allSnapshots.map(f.snapshot), logFolder(f)),
  ],
  ['dataLogDir is empty', 'outdated', (f) => remove(...allLogs.map(f.log))],
];
