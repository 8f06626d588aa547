/**
 * Reads the logs of all copies side by side in zxid order, and compares their records. The result describes ranges of
 * transactions, so its size depends on the number of files and differences, not on the length of the logs.
 */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { sameBytes } from '#base/bytes.ts';
import { Refusal, withFileContextSync } from '#control/jobs/unusable-file.ts';
import { opcodes } from '#engine/store/wire/opcodes.ts';
import { copiesErrors } from '#i18n/messages/copies.en.ts';
import { digestBytes, isRejected, type Txn } from '#zookeeper-files/format/txn.ts';
import { recordHeaderBytes } from '#zookeeper-files/format/txn-log.ts';
import type { Copy, CopyFile } from '#zookeeper-files/input/group-copies.ts';
import { type LogDamage, LogScanner } from '#zookeeper-files/log/log-scanner.ts';
import { partsOf } from '#zookeeper-files/log/record-view.ts';
import { unpackedLog } from '#zookeeper-files/tree/server-tree.ts';

export interface Log extends CopyFile {
  readonly copy: Copy;
  readonly damage: LogDamage[];
  /** The zxid of its last valid record, or 0. */
  last: number;
  hasPadding: boolean;
}

/** Consecutive transactions that are equal in a set of files. Two runs have the same zxids or none in common. */
export interface Run {
  readonly kind: 'run';
  readonly first: number;
  readonly firstTimeMs: number;
  /** The session of the first transaction. */
  readonly session: bigint;
  last: number;
  lastTimeMs: number;
  /** The digest after the run. It is set only if a snapshot refers to the last transaction. */
  lastDigest: Txn['digest'];
  sizeBytes: number;
  /** The transactions that change znodes. */
  writes: number;
  /** Where the run starts. A file whose records have digests comes first. */
  readonly places: readonly { readonly log: Log; readonly offset: number }[];
  readonly copies: readonly Copy[];
}

/** A part of a file in which the zxids increase. */
interface Section {
  readonly log: Log;
  readonly offset: number;
  readonly first: number;
}

interface Cursor {
  readonly log: Log;
  readonly scanner: LogScanner;
  /** Cursors at the same zxid have the same number if their records are equal. It is -1 at a later zxid. */
  variant: number;
}

const runsMax = 50_000;
/** After this many transactions, the process handles signals and reports progress. */
export const transactionsPerTurn = 20_000;

export function openLog({ path }: Pick<Log, 'path'>, offset = 0): LogScanner {
  return withFileContextSync(path, () => new LogScanner(unpackedLog(path), offset));
}

export function isWrite(opcode: number): boolean {
  return opcode !== opcodes.createSession && opcode !== opcodes.closeSession && opcode !== opcodes.error;
}

/** The length of a `multi` that has only a check of `/`, with its digest. Longer records are not decoded. */
const testTransactionBytesMax = 65;

/** Muster's test transactions and those that force a snapshot are a `multi` of one check, which changes no znode. */
export function changesZnodes(scanner: LogScanner): boolean {
  if (scanner.opcode !== opcodes.multi || scanner.length > testTransactionBytesMax)
    return isWrite(scanner.opcode);
  return partsOf(scanner.txn().change).some(({ kind }) => kind !== 'check' && kind !== 'error');
}

/** A run ends at each of `stamps`, which are in ascending order. Throws `Refusal`, `UnusableFile` and system errors. */
export async function mergeLogs(
  copies: readonly Copy[],
  stamps: readonly number[],
  onRead: (bytes: number) => void,
): Promise<{ readonly logs: readonly Log[]; readonly runs: readonly Run[] }> {
  const logs = copies.flatMap((copy) =>
    copy.logs.map((file): Log => ({ ...file, copy, damage: [], last: 0, hasPadding: false })),
  );
  const sections = logs.flatMap((log) => findSections(log, 1));
  const merge = new Merge(sections, stamps);
  await merge.run(onRead);
  if (merge.rewound.size === 0) return { logs, runs: merge.runs };
  // Some releases log transactions again after a synchronization. Such a file is read as several sections.
  const repeated = new Merge(
    sections.flatMap((section) =>
      merge.rewound.has(section.log) ? findSections(section.log, runsMax) : section,
    ),
    stamps,
  );
  await repeated.run(() => undefined);
  return { logs, runs: repeated.runs };
}

function findSections(log: Log, countMax: number): Section[] {
  const sections: Section[] = [];
  const scanner = openLog(log);
  try {
    for (
      let last = Number.POSITIVE_INFINITY;
      sections.length < countMax && scanner.next();
      last = scanner.zxid
    )
      if (scanner.zxid <= last) sections.push({ log, offset: scanner.offset, first: scanner.zxid });
    return sections;
  } finally {
    finishReading({ log, scanner });
  }
}

function finishReading({ log, scanner }: Omit<Cursor, 'variant'>): void {
  const known = new Set(log.damage.map(({ offset }) => offset));
  log.damage.push(...scanner.damage.filter(({ offset }) => !known.has(offset)));
  log.last = scanner.zxid;
  log.hasPadding = scanner.hasPadding;
  scanner.close();
}

class Merge {
  readonly runs: Run[] = [];
  readonly rewound = new Set<Log>();
  /** `#waiting` and `#stamps` are in descending order. */
  readonly #waiting: Section[];
  readonly #stamps: number[];
  #cursors: Cursor[] = [];
  /** The runs that the next transaction can extend, each with a cursor that reads it. */
  #open: { readonly run: Run; readonly scanner: LogScanner }[] = [];
  #readBytes = 0;

  constructor(sections: readonly Section[], stamps: readonly number[]) {
    this.#waiting = sections.toSorted((a, b) => a.first - b.first).reverse();
    this.#stamps = stamps.toReversed();
  }

  async run(onRead: (bytes: number) => void): Promise<void> {
    try {
      while (this.#readBatch()) {
        onRead(this.#readBytes);
        await nextTurn();
      }
    } finally {
      for (const { scanner } of this.#cursors) scanner.close();
    }
  }

  #readBatch(): boolean {
    for (let count = 0; count < transactionsPerTurn; count += 1) {
      const zxid = this.#nextZxid();
      if (zxid === Number.POSITIVE_INFINITY) return false;
      if (this.#compare(zxid) || this.#open[0]?.run.last !== zxid - 1) this.#startRuns(zxid);
      this.#extendRuns(zxid);
      this.#advance(zxid);
    }
    return true;
  }

  #nextZxid(): number {
    const waiting = this.#waiting;
    let zxid = Number.POSITIVE_INFINITY;
    for (const { scanner } of this.#cursors) if (scanner.zxid < zxid) zxid = scanner.zxid;
    for (let next = waiting.at(-1); next !== undefined && next.first <= zxid; next = waiting.at(-1)) {
      waiting.pop();
      const scanner = openLog(next.log, next.offset);
      this.#cursors.push({ log: next.log, scanner, variant: -1 });
      if (!scanner.next() || scanner.zxid !== next.first) throw changedWhileReading(next.log);
      zxid = next.first;
    }
    return zxid;
  }

  /** Returns whether the files agree and differ in another way than at the previous transaction. */
  #compare(zxid: number): boolean {
    const cursors = this.#cursors;
    let hasChanged = false;
    for (const cursor of cursors) {
      let variant = cursor.scanner.zxid === zxid ? 0 : -1;
      while (variant >= 0 && !isSameRecord((cursors[variant] as Cursor).scanner, cursor.scanner))
        variant += 1;
      hasChanged ||= variant !== cursor.variant;
      cursor.variant = variant;
    }
    return hasChanged;
  }

  #startRuns(zxid: number): void {
    this.#open = this.#cursors.flatMap(({ scanner, variant, log }, index) => {
      if (variant !== index) return [];
      const equal = this.#cursors.filter((cursor) => cursor.variant === variant);
      const places = equal
        .sort((a, b) => b.scanner.length - a.scanner.length)
        .map((cursor) => ({ log: cursor.log, offset: cursor.scanner.offset }));
      const { session, timeMs } = withFileContextSync(log.path, () => scanner.txn());
      const run: Run = {
        kind: 'run',
        first: zxid,
        firstTimeMs: timeMs,
        session,
        last: zxid,
        lastTimeMs: timeMs,
        lastDigest: null,
        sizeBytes: 0,
        writes: 0,
        places,
        copies: [...new Set(places.map((place) => place.log.copy))],
      };
      if (this.runs.push(run) > runsMax) throw new Refusal(copiesErrors.tooDifferent());
      return [{ run, scanner: equal[0]?.scanner ?? scanner }];
    });
  }

  #extendRuns(zxid: number): void {
    const stamps = this.#stamps;
    let isStamp = false;
    while (stamps.length > 0 && (stamps.at(-1) as number) <= zxid) isStamp = stamps.pop() === zxid;
    for (const { run, scanner } of this.#open) {
      run.last = zxid;
      run.lastTimeMs = scanner.timeMs;
      run.sizeBytes += recordHeaderBytes + scanner.length + 1;
      if (changesZnodes(scanner)) run.writes += 1;
      if (isStamp) run.lastDigest = scanner.txn().digest;
    }
    if (isStamp) this.#open = [];
  }

  #advance(zxid: number): void {
    for (const cursor of this.#cursors) {
      const { scanner } = cursor;
      if (cursor.variant === -1) continue;
      this.#readBytes += scanner.length;
      const hasNext = scanner.next();
      if (hasNext && scanner.zxid > zxid) continue;
      if (hasNext) this.rewound.add(cursor.log);
      else this.#readBytes += scanner.sizeBytes - scanner.offset;
      finishReading(cursor);
      this.#cursors = this.#cursors.filter((other) => other !== cursor);
      this.#open = [];
    }
  }
}

/** A follower may log a transaction without the digest that the leader logged with it. */
function isSameRecord(a: LogScanner, b: LogScanner): boolean {
  if (a.zxid !== b.zxid || a.timeMs !== b.timeMs) return false;
  if (a.length === b.length && a.checksum === b.checksum) return true;
  // Applying a failed `multi` replaces its operations with errors, and a server may log it before or after that.
  if (a.opcode === opcodes.multi && isRejected(a.txn()) && isRejected(b.txn())) return true;
  const length = Math.min(a.length, b.length);
  return (
    Math.abs(a.length - b.length) === digestBytes &&
    sameBytes(a.bytes().subarray(0, length), b.bytes().subarray(0, length))
  );
}

export function changedWhileReading({ path }: Log): Refusal {
  return new Refusal(copiesErrors.changed({ path }));
}
