/**
 * Rebuilds an Apache ZooKeeper server's tree from its newest valid snapshot and the following transactions,
 * optionally up to a given zxid.
 */

import { closeSync, openSync, readFileSync, readSync, statSync } from 'node:fs';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { epochOf, epochZxids, lastTransaction } from '#api/history/log-ranges.ts';
import { MalformedInput } from '#base/bytes.ts';
import { hex, type Zxid, zxid } from '#base/ids.ts';
import { termSafetyMargin } from '#base/limits.ts';
import { isGzip } from '#base/magic-bytes.ts';
import { quotaPath, rootPath, systemPath } from '#base/path.ts';
import { UnusableFile, withFileContext, withFileContextSync } from '#control/jobs/unusable-file.ts';
import { decompress, readChunks, readRange, regularFile } from '#engine/runtime/text-file.ts';
import { openAcl } from '#engine/store/acl.ts';
import { noOwner } from '#engine/store/owner.ts';
import {
  type SnapshotDigest,
  SnapshotFileReader,
  type SnapshotVisitor,
  type StampVisitor,
} from '#engine/store/snapshot-file/file-reader.ts';
import { initialFields } from '#engine/store/znode-fields.ts';
import { errorText } from '#i18n/error.ts';
import { concatText, type DisplayText } from '#i18n/message.ts';
import { backupMessages } from '#i18n/messages/backup.en.ts';
import { ImportedTree, type SizeCheck } from '#zookeeper-files/format/imported-tree.ts';
import { PartialTree } from '#zookeeper-files/format/partial-tree.ts';
import type { Txn } from '#zookeeper-files/format/txn.ts';
import { finishReplay } from '#zookeeper-files/format/txn-replay.ts';
import { type DataFile, listDataFiles, readEpoch, zxidInName } from '../input/data-files.ts';
import { fileTypeOf, notASnapshot } from '../input/file-type.ts';
import { LogScanner } from '../log/log-scanner.ts';
import { memoryCheck } from './memory-limit.ts';
import { NativeAdler32 } from './native-adler32.ts';
import { canHavePartialMulti } from './partial-multi.ts';
import { decompressSnappy, snappyBlocks } from './snappy.ts';
import { compareDigest, TreeReplay } from './tree-replay.ts';

const chunkBytes = 2 ** 19;
const unpackedLogBytesMax = 200 * 1024 * 1024;

export interface ServerTree {
  readonly imported: ImportedTree;
  /** The last transaction applied. */
  readonly zxid: Zxid;
  readonly snapshot: string;
  /** Number of transactions replayed after the snapshot. */
  readonly transactions: number;
  /** Comparison with the digest that the server logged with its last transaction. */
  readonly digest: 'matches' | 'differs' | 'absent';
  /** The last transaction that the server is known to have applied. Above `zxid` if transactions are missing. */
  readonly seenZxid: number;
  /** Reasons for each skipped snapshot or log tail. */
  readonly passedOver: readonly DisplayText[];
  /** True if the snapshot contained a partially applied `multi`, which was completed from the transaction log. */
  readonly hasPartialMulti?: boolean;
}

export interface ServerFiles {
  /** `dataDir`, its folder `version-2`, or one snapshot file. */
  readonly place: string;
  /** `dataLogDir`, if different. */
  readonly logs: string | null;
  /** Target zxid, or null for the last transaction. */
  readonly upTo: number | null;
  readonly checkSize?: SizeCheck | undefined;
}

interface BaseSnapshot {
  readonly imported: ImportedTree;
  readonly file: string;
  readonly zxid: number;
  /** Snapshots are fuzzy: this one may include transactions up to this zxid. */
  readonly endZxid: number;
  readonly digest: SnapshotDigest | null;
}

export interface TxnObserver {
  before?(txn: Txn): void;
  after?(txn: Txn): void;
}

/** Throws `UnusableFile` if there is no usable snapshot or transactions are missing. */
export async function readServerTree(files: ServerFiles): Promise<ServerTree> {
  const { place, logs } = files;
  if (statSync(place).isFile()) return readStandaloneSnapshot(place, files.checkSize);
  if (isBeforeFirstSnapshot(files)) return replayLogs(emptyBase(files), files, {});
  const tree = await readServerDirectory(files);
  // The operator may have omitted a separate `dataLogDir`.
  if (listDataFiles(logs ?? place, 'log').length === 0 && !isRecovered(place))
    throw new UnusableFile(logs ?? place, backupMessages.noTransactionLogs);
  return tree;
}

/** A recovered directory has no logs. Its only snapshot starts a much later epoch, which no election has ended. */
function isRecovered(place: string): boolean {
  const epoch = readEpoch(place, 'currentEpoch') ?? 0;
  return (
    epoch >= termSafetyMargin &&
    listDataFiles(place, 'snapshot').every((file) => file.zxid === epoch * epochZxids)
  );
}

/** ZooKeeper 3.4 may write no snapshot for a long time. Its logs then start with the very first transaction. */
export function isBeforeFirstSnapshot({ place, logs }: Pick<ServerFiles, 'place' | 'logs'>): boolean {
  const first = listDataFiles(logs ?? place, 'log')[0]?.zxid;
  return (first === 1 || first === epochZxids + 1) && listDataFiles(place, 'snapshot').length === 0;
}

function emptyBase({ place, checkSize }: ServerFiles): BaseSnapshot {
  return { imported: emptyTree(checkSize), file: place, zxid: 0, endZxid: 0, digest: null };
}

/** The tree of ZooKeeper 3.4 before its first transaction. Later releases add `/zookeeper/config` when they start. */
export function emptyTree(checkSize?: SizeCheck): ImportedTree {
  const imported = new ImportedTree(checkSize);
  const fields = initialFields({ zxid: zxid(0), timeMs: 0 }, noOwner);
  for (const path of [rootPath, systemPath, quotaPath])
    imported.znode({ path, data: new Uint8Array(0), acl: openAcl, fields });
  return imported;
}

/** Accepts a directory without logs, as a server has before its first write. Throws `UnusableFile`. */
export async function readServerDirectory(files: ServerFiles): Promise<ServerTree> {
  const passedOver: DisplayText[] = [];
  const base = await newestBase(files, { upTo: files.upTo ?? Number.MAX_SAFE_INTEGER, passedOver });
  return replayLogs(base, files, { passedOver });
}

/**
 * Like `readServerDirectory`, but gives a `PartialTree`. Returns null if the newest snapshot is unusable, or if the logs
 * have grown meanwhile.
 */
export async function readPartialDirectory(files: ServerFiles): Promise<ServerTree | null> {
  const snapshot = listDataFiles(files.place, 'snapshot').at(-1);
  if (snapshot === undefined) return null;
  const partial = new PartialTree(memoryCheck(snapshot.path));
  const logs = logsOf(files);
  let last = snapshot.zxid;
  try {
    for (const txn of transactionsAfter(last, { files: logs, passedOver: [] })) {
      partial.keepFor(txn.change);
      last = txn.zxid;
    }
    const base = await readBase(snapshot.path, partial);
    if (canHavePartialMulti(partial, base.zxid) && transactionAt(base.zxid, logs)?.change.kind === 'multi')
      return null;
    const tree = replayLogs(base, files, {});
    return tree.zxid === last ? tree : null;
  } catch (failure) {
    if (failure instanceof MalformedInput || failure instanceof UnusableFile) return null;
    throw failure;
  }
}

/** Logs stay in `dataDir` when `dataLogDir` is set later. */
export const logsOf = ({ place, logs }: Pick<ServerFiles, 'place' | 'logs'>): readonly DataFile[] =>
  [...new Set([logs ?? place, place])]
    .flatMap((folder) => listDataFiles(folder, 'log'))
    .sort((a, b) => a.zxid - b.zxid);

/** Modifies the tree of `base`. Throws `UnusableFile`. */
export function replayLogs(
  base: BaseSnapshot,
  { place, logs, upTo, checkSize }: ServerFiles,
  { passedOver = [], observer }: { readonly passedOver?: DisplayText[]; readonly observer?: TxnObserver },
): ServerTree {
  const { imported } = base;
  const replay = new TreeReplay(imported, {
    named: base.zxid,
    start: base.zxid,
    fuzzyEnd: base.endZxid,
    digest: null,
  });
  let last = zxid(base.zxid);
  let transactions = 0;
  const files = logsOf({ place, logs });
  const own = canHavePartialMulti(imported, base.zxid) ? transactionAt(base.zxid, files) : null;
  if (own !== null) replay.apply(own);
  for (const txn of base.zxid === upTo
    ? []
    : transactionsAfter(base.zxid, { files, passedOver }, observer !== undefined)) {
    if (upTo !== null && txn.zxid > upTo) break;
    last = txn.zxid;
    if (last > base.zxid) observer?.before?.(txn);
    replay.apply(txn);
    if (last === base.zxid) continue;
    observer?.after?.(txn);
    checkSize?.(imported.tree);
    transactions += 1;
    // A running server may be writing the next record.
    if (txn.zxid === upTo) break;
  }
  if (last < base.endZxid) throw logsEndTooEarly(base, last);
  if (upTo !== null && last < upTo && !hasEnteredEpoch(place, upTo))
    throw targetNotReached(place, { last, upTo });
  const [missing] = imported.missingAcls;
  if (missing !== undefined) throw new UnusableFile(base.file, backupMessages.aclMissing({ path: missing }));
  const digest = replay.checkDigest();
  finishReplay(imported, last);
  const named = listDataFiles(place, 'snapshot').map((file) => file.zxid);
  const seenZxid = lastTransaction(named.filter((id) => id <= (upTo ?? id)));
  return {
    imported,
    zxid: last,
    snapshot: base.file,
    transactions,
    digest,
    seenZxid,
    passedOver,
    hasPartialMulti: replay.hasPartialMulti,
  };
}

/** The first zxid of an epoch has no transaction. A server records the epoch once it has all earlier ones. */
function hasEnteredEpoch(place: string, target: number): boolean {
  return target % epochZxids === 0 && (readEpoch(place, 'currentEpoch') ?? 0) >= epochOf(target);
}

/** Without logs, a snapshot must be consistent: its digest matches, or nothing was written while it was taken. */
async function readStandaloneSnapshot(file: string, checkSize?: SizeCheck): Promise<ServerTree> {
  const type = await withFileContext(file, () => fileTypeOf(file));
  if (type !== 'snapshot') throw new UnusableFile(file, notASnapshot[type]);
  const base = await withFileContext(file, () =>
    readBase(file, new ImportedTree(checkSize ?? memoryCheck(file))),
  );
  const { imported, endZxid } = base;
  const digest = compareDigest(imported, base.digest);
  const isConsistent = digest === 'matches' || (digest === 'absent' && endZxid <= base.zxid);
  if (!isConsistent || imported.missingAcls.size > 0)
    throw new UnusableFile(file, backupMessages.fuzzySnapshot);
  const lastZxid = zxid(endZxid);
  finishReplay(imported, lastZxid);
  return { imported, zxid: lastZxid, snapshot: file, transactions: 0, digest, seenZxid: 0, passedOver: [] };
}

/** Finds the newest valid snapshot with no transaction after `upTo`. */
async function newestBase(
  { place, checkSize }: Pick<ServerFiles, 'place' | 'checkSize'>,
  { upTo, passedOver }: { readonly upTo: number; readonly passedOver: DisplayText[] },
): Promise<BaseSnapshot> {
  const files = listDataFiles(place, 'snapshot').filter((file) => file.zxid <= upTo);
  for (const { path } of files.toReversed()) {
    try {
      const base = await readBase(path, new ImportedTree(checkSize ?? memoryCheck(path)));
      if (base.endZxid <= upTo) return base;
      passedOver.push(backupMessages.snapshotTooNew({ path, zxid: hex(base.endZxid) }));
    } catch (failure) {
      if (!(failure instanceof MalformedInput)) throw failure;
      passedOver.push(concatText`${path}: ${errorText(failure)}`);
    }
  }
  const [problem = backupMessages.noSnapshot] = passedOver;
  throw new UnusableFile(place, problem);
}

/** Throws `MalformedInput` with the byte offset. */
export async function readBase(
  file: string,
  imported = new ImportedTree(),
  onRead?: (bytes: number) => void,
): Promise<BaseSnapshot> {
  const reader = await readSnapshotFile(file, imported, onRead);
  const startZxid = zxidInName(file) ?? imported.latest;
  const endZxid = Math.max(startZxid, imported.latest, reader.fuzzyEndZxid ?? 0);
  return { imported, file, zxid: startZxid, endZxid, digest: reader.digest };
}

/** Throws `MalformedInput` with the byte offset. */
export async function readSnapshotFile(
  file: string,
  visitor: SnapshotVisitor | StampVisitor,
  onRead?: (bytes: number) => void,
): Promise<SnapshotFileReader> {
  const missingAcls = visitor instanceof ImportedTree ? visitor.missingAcls : new Set<string>();
  const reader = new SnapshotFileReader(visitor, missingAcls, new NativeAdler32());
  try {
    for await (const chunk of snapshotChunks(file, reader)) {
      reader.push(chunk);
      onRead?.(reader.offset);
      // Lets the process handle signals.
      await nextTurn();
    }
    reader.finish();
    return reader;
  } catch (failure) {
    if (!(failure instanceof MalformedInput)) throw failure;
    throw new MalformedInput(backupMessages.atByte({ offset: reader.offset, problem: errorText(failure) }));
  }
}

/** Reads the transaction with the given zxid, or returns null if it has no valid record. Throws `UnusableFile`. */
function transactionAt(target: number, files: readonly DataFile[]): Txn | null {
  const path = files.findLast((file) => file.zxid <= target)?.path;
  if (path === undefined) return null;
  return withFileContextSync(path, () => {
    const scanner = new LogScanner(unpackedLog(path));
    try {
      while (scanner.next()) if (scanner.zxid === target) return scanner.txn();
      return null;
    } finally {
      scanner.close();
    }
  });
}

/** Also yields the transaction `after` itself if it is read. Throws `UnusableFile` on a gap in the zxids. */
export function* transactionsAfter(
  after: number,
  { files, passedOver }: { readonly files: readonly DataFile[]; readonly passedOver: DisplayText[] },
  keepsData = false,
): Generator<Txn, void> {
  let last = after;
  const first = files.findLast((file) => file.zxid <= after + 1)?.zxid ?? 0;
  for (const { path } of files.filter((file) => file.zxid >= first)) {
    const scanner = withFileContextSync(path, () => new LogScanner(unpackedLog(path)));
    try {
      while (scanner.next() && scanner.damage.length === 0) {
        const { offset, zxid: next } = scanner;
        if (next < last || (next === last && last !== after)) continue;
        if (next !== last && !isNextZxid(last, next)) {
          const missing = backupMessages.transactionGap({ last: hex(last), next: hex(next) });
          throw new UnusableFile(path, backupMessages.atByte({ offset, problem: missing }));
        }
        last = next;
        // The scanner reuses its buffer.
        yield withFileContextSync(path, () => (keepsData ? scanner.copyTxn() : scanner.txn()));
      }
    } finally {
      scanner.close();
    }
    for (const { offset, problem } of scanner.damage) {
      if (problem !== null) throw new UnusableFile(path, backupMessages.atByte({ offset, problem }));
      passedOver.push(backupMessages.tornWrite({ path, offset }));
    }
  }
}

/** The zxid counter restarts at 1 in each epoch. */
export function isNextZxid(before: number, next: number): boolean {
  const isNewEpoch = epochOf(next) > epochOf(before);
  return next === before + 1 || (isNewEpoch && next % epochZxids === 1);
}

function logsEndTooEarly({ file, endZxid }: BaseSnapshot, last: number): UnusableFile {
  const problem = backupMessages.logsEndBeforeSnapshot({ zxid: hex(endZxid), last: hex(last) });
  return new UnusableFile(file, problem);
}

function targetNotReached(
  place: string,
  { last, upTo }: { readonly last: number; readonly upTo: number },
): UnusableFile {
  return new UnusableFile(place, backupMessages.targetAfterEnd({ last: hex(last), target: hex(upTo) }));
}

/** Decompresses incrementally, so a corrupt file fails early. Throws `MalformedInput`. */
async function* snapshotChunks(path: string, reader: SnapshotFileReader): AsyncIterable<Uint8Array> {
  const { size } = statSync(regularFile(path));
  if (path.endsWith('.snappy'))
    return yield* snappyBlocks(size, (offset, length) => readRange(path, offset, length));
  if (isGzip(readRange(path, 0, 2))) return yield* readChunks(path);
  const file = openSync(path, 'r');
  try {
    let previous: Buffer | undefined;
    let spare: Buffer | undefined;
    for (let offset = 0; offset < size; offset += chunkBytes) {
      const buffer = spare ?? Buffer.allocUnsafe(Math.min(chunkBytes, size));
      yield buffer.subarray(0, readSync(file, buffer, 0, buffer.length, offset));
      // A new buffer for each chunk would cause many garbage collections. The reader keeps an incomplete record.
      [spare, previous] = [reader.offset >= offset ? previous : undefined, buffer];
    }
  } finally {
    closeSync(file);
  }
}

/** ZooKeeper does not compress logs, but operators do. Returns the path if it is not compressed. Throws `MalformedInput`. */
export function unpackedLog(path: string): string | Buffer {
  if (regularFile(path).endsWith('.snappy')) return Buffer.from(decompressSnappy(readFileSync(path)));
  return isGzip(readRange(path, 0, 2)) ? decompress(readFileSync(path), unpackedLogBytesMax) : path;
}
