/** Replays the logs of a ZooKeeper server from its oldest usable snapshot. */

import { UnusableFile, withFileContext } from '#control/jobs/unusable-file.ts';
import type { Tree } from '#engine/store/tree.ts';
import { backupMessages } from '#i18n/messages/backup.en.ts';
import { listDataFiles } from '#zookeeper-files/input/data-files.ts';
import {
  readBase,
  replayLogs,
  type ServerFiles,
  type TxnObserver,
} from '#zookeeper-files/tree/server-tree.ts';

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
