/** Lists past changes on the ZooKeeper engine by replaying a server's logs from its oldest usable snapshot. */

import type { PastOperationsRequest } from '#api/history/past-operations.ts';
import { zxid } from '#base/ids.ts';
import { ok } from '#base/result.ts';
import type { JobOutcome } from '#control/jobs/jobs.ts';
import { UnusableFile, withFileContext } from '#control/jobs/unusable-file.ts';
import type { Tree } from '#engine/store/tree.ts';
import type { backupJobs } from '#features/practice/backups/jobs.ts';
import type { ZooKeeperSource } from '#features/shared/tree-files/source.ts';
import { readEnsembleTree } from '#features/shared/tree-files/worker/zookeeper-tree.ts';
import { backupMessages } from '#i18n/messages/backup.en.ts';
import { listDataFiles } from '#zookeeper-files/input/data-files.ts';
import { txnView } from '#zookeeper-files/log/record-view.ts';
import {
  readBase,
  replayLogs,
  type ServerFiles,
  type TxnObserver,
} from '#zookeeper-files/tree/server-tree.ts';
import { ChangeGrouper } from './change-grouper.ts';
import { ZnodeHistoryCollector } from './znode-history.ts';

export async function zooKeeperHistory(
  source: ZooKeeperSource,
  { path, count }: { readonly path: string; readonly count: number },
): JobOutcome<typeof backupJobs.readHistory> {
  const replayed = await readEnsembleTree(source, (files) =>
    replayFromOldest(files, (tree, since) => {
      const collector = new ZnodeHistoryCollector(path, count);
      collector.start({ tree, appliedIndex: since, zxid: zxid(since) });
      return { collector, observer: { after: (txn) => collector.applied({ tree }, () => txnView(txn)) } };
    }),
  );
  return replayed.ok ? ok(replayed.value.collector.history(replayed.value)) : replayed;
}

/** Backups hold no transactions on this engine, so nothing precedes the servers' logs. */
export async function zooKeeperChanges(
  source: ZooKeeperSource,
  { before, ...filter }: PastOperationsRequest,
): JobOutcome<typeof backupJobs.listActs> {
  if (before !== null) return ok({ acts: [], more: false, since: null });
  const replayed = await readEnsembleTree(source, (files) =>
    replayFromOldest(files, (tree) => {
      const collector = new ChangeGrouper(filter, () => tree);
      return { collector, observer: { before: (txn) => collector.addTxn(txn) } };
    }),
  );
  return replayed.ok ? ok(replayed.value.collector.view(replayed.value.since)) : replayed;
}

/** Tries the next snapshot if transactions are missing after one. Throws `UnusableFile`. */
export async function replayFromOldest<Collector>(
  files: ServerFiles,
  start: (tree: Tree, since: number) => { readonly collector: Collector; readonly observer: TxnObserver },
  snapshotsMax = Number.POSITIVE_INFINITY,
) {
  const snapshots = listDataFiles(files.place, 'snapshot')
    .filter((file) => file.zxid <= (files.upTo ?? file.zxid))
    .slice(-snapshotsMax);
  let problem = new UnusableFile(files.place, backupMessages.noSnapshot);
  for (const snapshot of snapshots) {
    try {
      const base = await withFileContext(snapshot.path, () => readBase(snapshot.path));
      const { collector, observer } = start(base.imported.tree, base.zxid);
      const tree = replayLogs(base, files, { observer });
      if (tree.digest !== 'differs' || snapshot === snapshots.at(-1))
        return { ...tree, collector, since: base.zxid };
    } catch (failure) {
      if (!(failure instanceof UnusableFile)) throw failure;
      problem = failure;
    }
  }
  throw problem;
}
