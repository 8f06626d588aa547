/**
 * Writes a folder `version-2` on which any ZooKeeper server can start: one uncompressed snapshot in a new epoch. A
 * server closes the connection of a client that has seen a higher zxid than its own. The folder has no logs, so a
 * leader can synchronize a server with older files only by sending it the whole tree.
 */
import { open, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { ApiError } from '../../../../api/errors.ts';
import { epochZxids } from '../../../../api/history/log-ranges.ts';
import { zxid } from '../../../../base/ids.ts';
import { termSafetyMargin } from '../../../../base/limits.ts';
import { fail, ok, type Result } from '../../../../base/result.ts';
import { syncFolder } from '../../../../engine/runtime/durable-file.ts';
import { exportSnapshot } from '../../../../engine/store/snapshot-file/export-snapshot.ts';
import { zookeeperDataErrors } from '../../../../i18n/messages/zookeeper-data.en.ts';
import { exportTree } from '../../../../zookeeper-files/format/export-tree.ts';
import { ImportedTree } from '../../../../zookeeper-files/format/imported-tree.ts';
import { epochFiles } from '../../../../zookeeper-files/input/data-files.ts';
import type { LoadedTree } from './load-tree.ts';

/** Muster represents zxids as doubles, which leaves 21 bits for the epoch. */
const epochMax = 2 ** 21 - termSafetyMargin;

export function epochAfter(epochs: readonly number[]): Result<number, ApiError> {
  const epoch = Math.max(0, ...epochs) + termSafetyMargin;
  return epoch > epochMax
    ? fail(zookeeperDataErrors.epochTooHigh({ epoch, epochMax }, { epoch }))
    : ok(epoch);
}

export function snapshotName(epoch: number): string {
  return `snapshot.${(epoch * epochZxids).toString(16)}`;
}

/** `folder` must exist. Throws system errors. */
export async function writeVersionFolder(
  folder: string,
  tree: Pick<LoadedTree, 'beginImage' | 'toOriginalId'>,
  epoch: number,
): Promise<void> {
  const file = await open(join(folder, snapshotName(epoch)), 'wx');
  try {
    const start = zxid(epoch * epochZxids);
    await writeFile(
      file,
      tree instanceof ImportedTree
        ? exportTree(tree, start)
        : exportSnapshot(tree.beginImage, { zxid: start, toOriginalId: tree.toOriginalId }),
    );
    await file.sync();
  } finally {
    await file.close();
  }
  for (const name of epochFiles) await writeFile(join(folder, name), String(epoch), { flush: true });
  syncFolder(folder);
}
