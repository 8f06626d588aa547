/** The past of the history that was selected among copies of data directories. */
import { epochOf, epochZxids } from '#api/history/log-ranges.ts';
import type { Comparison } from '#features/shared/copies/compare-copies.ts';
import { readRuns } from '#features/shared/copies/read-runs.ts';
import { type Base, coveredBy, gapsAfter } from '#features/shared/copies/replay-history.ts';
import { loadSnapshot } from '#features/shared/copies/scan-copies.ts';
import type { History } from '#features/shared/copies/trace-history.ts';
import { selectBases } from '#features/shared/tree-history/worker/replay.ts';
import { TreeHistory } from '#features/shared/tree-history/worker/tree-history.ts';
import { zooKeeperReplay } from '#features/shared/tree-history/worker/zookeeper-replay.ts';
import type { Txn } from '#zookeeper-files/format/txn.ts';
import { emptyTree } from '#zookeeper-files/tree/server-tree.ts';

export function copiesHistory({ main, tree, target }: Comparison): TreeHistory {
  const first = main.known[0]?.from ?? 0;
  const hasStart = main.runs[0]?.first === first && gapsAfter(null, main, first).length === 0;
  const usable = main.snapshots.filter(
    (it) => it.last <= target && it.warning === null && !tree.wrong.includes(it),
  );
  const snapshots = usable.map((snapshot) => ({ zxid: snapshot.last, snapshot }));
  const isEmptyNeeded = hasStart && first % epochZxids === 1 && epochOf(first) <= 1;
  const bases = selectBases<{ readonly zxid: number; readonly snapshot: Base }>([
    snapshots,
    isEmptyNeeded ? [{ zxid: 0, snapshot: null }] : [],
  ]);
  const history = new TreeHistory();
  history.update({
    bases: bases.map(({ zxid, snapshot }) => ({
      key: String(zxid),
      zxid,
      writtenAtMs: snapshot?.lastTimeMs ?? 0,
      readers: (snapshot === null ? [null] : usable.filter(({ last }) => last === zxid)).flatMap((base) =>
        [true, false].map((triesDigests) => () => replayFrom(base, main, { triesDigests })),
      ),
    })),
    last: target,
    replacements: [],
  });
  return history;
}

/** Without `triesDigests`, it ends before the first epoch whose predecessor may be incomplete. */
async function replayFrom(
  base: Base,
  history: History,
  { triesDigests }: { readonly triesDigests: boolean },
) {
  const imported = base === null ? emptyTree() : await loadSnapshot(base, () => undefined);
  const { start = 0, last: fuzzyEnd = 0 } = base ?? {};
  const snapshot = { imported, named: Math.min(base?.zxid ?? 0, fuzzyEnd), start, fuzzyEnd };
  return zooKeeperReplay(snapshot, function* (from, to): Generator<Txn, void> {
    const [gap] = gapsAfter(base, history, to);
    // Unless the files show where an epoch has ended, transactions may be missing before the next one.
    const doubtful = history.known.filter(
      (epoch) =>
        epoch.from > Math.max(fuzzyEnd, coveredBy(base, history)) + 1 &&
        epochOf(epoch.from) > 1 &&
        history.epochEnds.get(epochOf(epoch.from))?.isCertain !== true,
    );
    for (const { scanner } of readRuns(history.runs, { from, to: Math.min(to, (gap?.from ?? to + 1) - 1) })) {
      const txn = scanner.txn();
      const canBeChecked = triesDigests && txn.digest !== null;
      if (!canBeChecked && doubtful.some(({ from }) => from === txn.zxid)) return;
      yield txn;
    }
  });
}
