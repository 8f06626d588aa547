/** Replays ZooKeeper's transactions on a snapshot, for the local servers and for copies of data directories. */
import { epochOf } from '#api/history/log-ranges.ts';
import { recountAllUsage } from '#engine/store/quota.ts';
import type { ImportedTree } from '#zookeeper-files/format/imported-tree.ts';
import type { Txn } from '#zookeeper-files/format/txn.ts';
import { TreeReplay } from '#zookeeper-files/tree/tree-replay.ts';
import type { Replay, Transaction } from './replay.ts';

export interface FuzzySnapshot {
  readonly imported: ImportedTree;
  /** The zxid in its name. It includes all transactions up to `start`, and some of those up to `fuzzyEnd`. */
  readonly named: number;
  readonly start: number;
  readonly fuzzyEnd: number;
}

/**
 * `read` gives the committed transactions in an inclusive range. Returns null if they do not complete the snapshot.
 */
export function zooKeeperReplay(
  snapshot: FuzzySnapshot,
  read: (from: number, to: number) => Iterable<Txn>,
): Replay | null {
  const { imported, start, fuzzyEnd } = snapshot;
  const replay = new TreeReplay(imported, { ...snapshot, digest: null });
  let last = start;
  for (const txn of read(start, fuzzyEnd)) {
    replay.apply(txn);
    last = txn.zxid;
  }
  if (last < fuzzyEnd || imported.missingAcls.size > 0) return null;
  const first = Math.max(last, snapshot.named);
  last = first;
  let isWrong = false;
  /** A digest costs a pass over the tree. A log that continues a confirmed tree within an epoch needs none. */
  let isChecked = false;
  const check = () => {
    const digest = replay.checkDigest();
    isChecked = digest === 'matches';
    isWrong ||= digest === 'differs';
  };
  function* applyAll(to: number): Generator<Transaction, void> {
    for (const txn of read(last + 1, to)) {
      replay.apply(txn);
      const { zxid, timeMs, session, change } = txn;
      // The end of an epoch can be missing or uncommitted. A later digest does not show that if a write has replaced it.
      if (epochOf(zxid) !== epochOf(last)) check();
      last = zxid;
      yield { zxid, index: zxid, timeMs, session, operation: change.kind, origin: 0 };
    }
  }
  return {
    first,
    firstIndex: first,
    tree: imported.tree,
    toOriginalId: imported.toOriginalId,
    advance: async (to) => applyAll(to),
    isConfirmed() {
      if (!isChecked) check();
      return !isWrong && replay.mismatches === 0 && (isChecked || replay.inapplicable.size === 0);
    },
    refresh() {
      if (imported.tree.hasQuotas) recountAllUsage(imported.tree);
    },
  };
}
