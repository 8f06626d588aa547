/** Finds the snapshots and transaction logs that give the past of a local ensemble of ZooKeeper servers. */

import { statSync } from 'node:fs';
import { epochZxids, lastTransaction } from '#api/history/log-ranges.ts';
import { isSystemError } from '#control/jobs/file-errors.ts';
import { UnusableFile } from '#control/jobs/unusable-file.ts';
import type { HistorySource } from '#features/shared/tree-files/source.ts';
import {
  countCommitted,
  type HistoryFiles,
  selectBases,
  startOfWriting,
} from '#features/shared/tree-history/worker/replay.ts';
import { zooKeeperReplay } from '#features/shared/tree-history/worker/zookeeper-replay.ts';
import type { Txn } from '#zookeeper-files/format/txn.ts';
import { listDataFiles, type ServerDirectories } from '#zookeeper-files/input/data-files.ts';
import { logsOf, readBase, transactionsAfter } from '#zookeeper-files/tree/server-tree.ts';

/** A server that has synchronized by a snapshot keeps uncommitted transactions in its log, so others are tried too. */
const attemptsMax = 4;

export class ZooKeeperHistory {
  #directories: readonly ServerDirectories[] = [];
  #committed: readonly number[] = [];
  /** By the zxid of a snapshot that has been read: its last transaction, which it shows to have been applied. */
  #fuzzyEnds = new Map<number, number>();

  async list({ directories, committed, replacements }: HistorySource): Promise<HistoryFiles> {
    // The start of an epoch is no transaction, so no log shows that it has been reached.
    const groups = directories.map(({ data }) =>
      listDataFiles(data, 'snapshot').filter(
        ({ zxid }, position) =>
          zxid % epochZxids !== 0 ||
          (position === 0 && !directories.some((directory) => hasLoggedAcross(directory, zxid))),
      ),
    );
    const snapshots = groups.flat();
    this.#directories = directories;
    this.#fuzzyEnds = new Map(
      [...this.#fuzzyEnds].filter(([named]) => snapshots.some(({ zxid }) => zxid === named)),
    );
    this.#committed = [
      ...committed,
      ...replacements.map(({ afterZxid }) => afterZxid),
      ...snapshots.map(({ zxid }) => zxid),
    ];
    const bases = selectBases(groups).map(({ zxid, path }) => {
      const { mtimeMs = 0 } = statSync(path, { throwIfNoEntry: false }) ?? {};
      const copies = snapshots.filter((snapshot) => snapshot.zxid === zxid);
      const readers = Array.from(
        { length: attemptsMax },
        (_, attempt) => () => this.#open(copies[attempt % copies.length]?.path ?? path, attempt),
      );
      return { key: `${zxid} ${mtimeMs}`, zxid, writtenAtMs: startOfWriting(path), readers };
    });
    return { bases, last: lastTransaction(committed), replacements };
  }

  async #open(file: string, skipped: number) {
    const { imported, zxid, endZxid } = await readBase(file);
    this.#fuzzyEnds.set(zxid, endZxid);
    const snapshot = { imported, named: zxid, start: zxid, fuzzyEnd: endZxid };
    return zooKeeperReplay(snapshot, (from, to) => {
      const committed = [...this.#committed, ...this.#fuzzyEnds.values()];
      const first = Math.max(from, zxid + 1);
      return first > to ? [] : this.#read({ from: first, to }, { committed, skipped });
    });
  }

  /** Leaves out the first `skipped` directories that have the transactions, unless no other has them. */
  #read(
    { from, to }: { readonly from: number; readonly to: number },
    { committed, skipped }: { readonly committed: readonly number[]; readonly skipped: number },
  ): readonly Txn[] {
    let best: readonly Txn[] = [];
    let whole = 0;
    for (const directory of this.#directories) {
      const found = readLogs(directory, { from, to });
      const kept = found.slice(
        0,
        countCommitted(
          found.map(({ zxid }) => zxid),
          committed,
        ),
      );
      if ((kept.at(-1)?.zxid ?? 0) >= (best.at(-1)?.zxid ?? 0)) best = kept;
      if (kept.at(-1)?.zxid === to && whole++ === skipped) break;
    }
    return best;
  }
}

/**
 * Whether the server's log continues from an earlier snapshot into this epoch. A server that was synchronized by a
 * snapshot at the start of the epoch has a file with that zxid, and its earlier files may belong to another history.
 */
function hasLoggedAcross({ data, logs }: ServerDirectories, epochStart: number): boolean {
  const snapshots = listDataFiles(data, 'snapshot').map(({ zxid }) => zxid);
  return (
    snapshots.some((zxid) => zxid < epochStart) &&
    !snapshots.includes(epochStart) &&
    listDataFiles(logs, 'log').some(({ zxid }) => zxid === epochStart + 1)
  );
}

/** Ends before a gap or a damaged record. */
function readLogs(
  { data, logs }: ServerDirectories,
  { from, to }: { readonly from: number; readonly to: number },
): readonly Txn[] {
  const found: Txn[] = [];
  try {
    const files = logsOf({ place: data, logs }).filter(({ zxid }) => zxid <= to);
    for (const txn of transactionsAfter(from - 1, { files, passedOver: [] }, true)) {
      if (txn.zxid >= from && txn.zxid <= to) found.push(txn);
      if (txn.zxid >= to) break;
    }
  } catch (failure) {
    if (!(failure instanceof UnusableFile) && !isSystemError(failure)) throw failure;
  }
  return found;
}
