/** Worker job that chooses where to damage a stopped ZooKeeper server's files. */

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Fault, FaultOf } from '#api/faults/faults.ts';
import { assert } from '#base/assert.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { createSeededRandom, type SeededRandom } from '#base/seeded-random.ts';
import type { JobInput, JobOutcome } from '#control/jobs/jobs.ts';
import type { FileEdit } from '#features/practice/faults/file-edits.ts';
import type { faultJobs } from '#features/practice/faults/jobs.ts';
import { databaseFolder, epochFile, zxidFiles } from '#features/practice/faults/zookeeper/data-files.ts';
import type { DisplayText } from '#i18n/message.ts';
import { storeMessages } from '#i18n/messages/store.en.ts';
import { zookeeperFaultsMessages as messages } from '#i18n/messages/zookeeper-faults.en.ts';
import { txnHeaderBytes } from '#zookeeper-files/format/txn.ts';
import { fileHeaderBytes } from '#zookeeper-files/format/txn-log.ts';
import { LogScanner } from '#zookeeper-files/log/log-scanner.ts';

type Planned = Result<FileEdit[], DisplayText>;

/** A range of bytes in a file; `end` is exclusive. */
interface Range {
  readonly file: string;
  readonly content: Buffer;
  readonly begin: number;
  readonly end: number;
}

interface Transaction extends Range {
  readonly zxid: bigint;
  /** The bytes of the value that it writes, if it has one. */
  readonly value: Range | null;
}

/** The checksum and length that precede each transaction. */
const recordHeaderBytes = 12;
const lengthFieldBytes = 4;
/** The lowest bytes of a transaction's time, which precede its opcode. */
const lowTimeBytes = { begin: txnHeaderBytes - 7, end: txnHeaderBytes - 4 };

export async function planZooKeeperDamageJob({
  folder,
  fault,
  seed,
  version,
}: JobInput<typeof faultJobs.planZooKeeperDamage>): JobOutcome<typeof faultJobs.planZooKeeperDamage> {
  const planned = planDamage(folder, fault, { random: createSeededRandom(seed), version });
  return ok(planned.ok ? { edits: planned.value, problem: null } : { edits: [], problem: planned.error });
}

function planDamage(
  data: string,
  fault: Fault,
  { random, version }: { readonly random: SeededRandom; readonly version: string },
): Planned {
  if (!existsSync(join(data, databaseFolder))) return fail(messages.missingFile({ file: databaseFolder }));
  if (fault.kind === 'tornWrite')
    return fault.mode === 'logHeader' ? addLogWithoutHeader(data, version) : tearLastWrite(data, random);
  if (fault.kind === 'flipBits') return flipBits(data, fault, random);
  assert(fault.kind === 'deleteFiles', 'not a file fault', { kind: fault.kind });
  if (fault.files === 'database') return ok([{ kind: 'remove', file: databaseFolder }]);
  const isLog = fault.files === 'newestLog';
  const files = isLog ? zxidFiles(data, 'log').slice(-1) : zxidFiles(data, 'snapshot');
  if (files.length === 0) return fail(isLog ? messages.noTransaction : messages.noSnapshot);
  return ok(files.map(({ file }) => ({ kind: 'remove', file })));
}

/** The transactions of the newest log that has any, without their framing. A starting server reads them all. */
function newestTransactions(data: string): Result<readonly Transaction[], DisplayText> {
  for (const { file } of zxidFiles(data, 'log').toReversed()) {
    const content = readFileSync(join(data, file));
    const scanner = new LogScanner(content);
    const ranges = [];
    while (scanner.next() && scanner.damage.length === 0) {
      const begin = scanner.offset + recordHeaderBytes;
      const { change } = scanner.txn();
      const data = 'data' in change && change.data?.length ? change.data : null;
      const valueAt = data === null ? 0 : begin + data.byteOffset - scanner.bytes().byteOffset;
      const value = data && { file, content, begin: valueAt, end: valueAt + data.length };
      ranges.push({ file, content, begin, end: begin + scanner.length, zxid: BigInt(scanner.zxid), value });
    }
    for (const { offset, problem: message } of scanner.damage)
      if (message !== null)
        return fail(messages.alreadyCorrupt({ file, problem: storeMessages.atByte({ offset, message }) }));
    if (ranges.length > 0) return ok(ranges);
  }
  return fail(messages.noTransaction);
}

function tearLastWrite(data: string, random: SeededRandom): Planned {
  const transactions = newestTransactions(data);
  if (!transactions.ok) return transactions;
  return ok(
    transactions.value.slice(-1).map(({ file, content, begin, end }) => {
      const lengthBytes = random.between({ min: begin + 1, max: end - 1 });
      // The record ends with a one-byte marker; the rest of the file is preallocated zeros.
      const before = content.toString('base64', lengthBytes, end + 1);
      return { kind: 'cut', file, lengthBytes, before, paddedBytes: content.length };
    }),
  );
}

/**
 * Creates the log for the next transaction, as a server does that cannot write its header. Releases from 3.9.3 delete
 * an empty newest log, so they get the first half of the header, which fails in the same way.
 */
function addLogWithoutHeader(data: string, version: string): Planned {
  const transactions = newestTransactions(data);
  if (!transactions.ok) return transactions;
  const known = [...transactions.value.slice(-1), ...zxidFiles(data, 'log'), ...zxidFiles(data, 'snapshot')];
  const last = known.reduce((highest, { zxid }) => (zxid > highest ? zxid : highest), 0n);
  const deletesEmptyLog = version.localeCompare('3.9.3', 'en', { numeric: true }) >= 0;
  const content =
    transactions.value[0]?.content.toString('base64', 0, deletesEmptyLog ? fileHeaderBytes / 2 : 0) ?? '';
  return ok([{ kind: 'create', file: `${databaseFolder}/log.${(last + 1n).toString(16)}`, content }]);
}

function flipBits(data: string, { part, bytes }: FaultOf<'flipBits'>, random: SeededRandom): Planned {
  if (part === 'currentEpoch' || part === 'acceptedEpoch') return lowerEpoch(data, part);
  if (part === 'recordLength') return negateRecordLength(data, random);
  const isLog = part === 'log' || (part === 'anywhere' && random.chance(0.5));
  const ranges = isLog ? logRanges(data, { keepsStructure: part === 'log' }) : newestSnapshot(data);
  if (!ranges.ok) return ranges;
  const { file, content, begin, end } = random.pick(ranges.value);
  const offsets = new Set<number>();
  while (offsets.size < Math.min(bytes, end - begin)) offsets.add(begin + random.below(end - begin));
  return ok(
    [...offsets].map((offset) => {
      const before = content.readUInt8(offset);
      return { kind: 'change', file, offset, before, after: before ^ (1 << random.below(8)) };
    }),
  );
}

/**
 * ZooKeeper's own tools stop at a record whose opcode or lengths are wrong. With `keepsStructure`, they can still read
 * the whole log: only values are damaged, or else the time of a transaction.
 */
function logRanges(
  data: string,
  { keepsStructure }: { readonly keepsStructure: boolean },
): Result<readonly Range[], DisplayText> {
  const all = newestTransactions(data);
  if (!all.ok) return all;
  // A damaged last record would resemble an interrupted write.
  const transactions = all.value.slice(0, Math.max(1, all.value.length - 1));
  if (!keepsStructure) return ok(transactions);
  const values = transactions.flatMap(({ value }) => value ?? []);
  if (values.length > 0) return ok(values);
  return ok(
    transactions.map((it) => ({
      ...it,
      begin: it.begin + lowTimeBytes.begin,
      end: it.begin + lowTimeBytes.end,
    })),
  );
}

/**
 * Every release rejects a negative length, whatever its `jute.maxbuffer` is. A length that reaches beyond the file
 * would count as the end of the log. If possible, the record is neither the first nor the last.
 */
function negateRecordLength(data: string, random: SeededRandom): Planned {
  const all = newestTransactions(data);
  if (!all.ok) return all;
  const { file, content, begin } = random.pick(all.value.length > 2 ? all.value.slice(1, -1) : all.value);
  const offset = begin - lengthFieldBytes;
  const before = content.readUInt8(offset);
  return ok([{ kind: 'change', file, offset, before, after: before ^ 0x80 }]);
}

function newestSnapshot(data: string): Result<readonly Range[], DisplayText> {
  const file = zxidFiles(data, 'snapshot').at(-1)?.file;
  const content = file === undefined ? Buffer.alloc(0) : readFileSync(join(data, file));
  if (file === undefined || content.length === 0) return fail(messages.noSnapshot);
  return ok([{ file, content, begin: 0, end: content.length }]);
}

/** Makes the epoch one less than the lowest value that the server accepts at startup. */
function lowerEpoch(data: string, name: 'currentEpoch' | 'acceptedEpoch'): Planned {
  const file = epochFile(name);
  const missing = [file, epochFile('currentEpoch')].find((path) => !existsSync(join(data, path)));
  if (missing !== undefined) return fail(messages.missingFile({ file: missing }));
  const before = readFileSync(join(data, file));
  const lowest =
    name === 'currentEpoch'
      ? newestEpoch(data)
      : Number(readFileSync(join(data, epochFile('currentEpoch')), 'utf8'));
  if (!(lowest >= 1)) return fail(messages.noTransaction);
  const digits = before.toString().trimEnd();
  if (!(Number(digits) >= lowest)) return fail(messages.epochAlreadyWrong({ file }));
  const after = Buffer.from(String(lowest - 1).padStart(digits.length, '0'));
  return ok(
    [...after.entries()]
      .filter(([offset, byte]) => before[offset] !== byte)
      .map(([offset, byte]) => ({
        kind: 'change',
        file,
        offset,
        before: before.readUInt8(offset),
        after: byte,
      })),
  );
}

/** The highest epoch in a file name. The epoch of the server's last zxid is at least as high. */
function newestEpoch(data: string): number {
  const files = [...zxidFiles(data, 'log'), ...zxidFiles(data, 'snapshot')];
  return Math.max(0, ...files.map(({ zxid }) => Number(zxid >> 32n)));
}
