/** Replaces the data files of all servers of the ZooKeeper engine, for a full restore, a recovery or a rebuild. */

import { existsSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import type { Outcome } from '#api/errors.ts';
import { epochOf } from '#api/history/log-ranges.ts';
import { majorityOf } from '#base/majority.ts';
import { publishedList } from '#base/published-list.ts';
import { fail, ok } from '#base/result.ts';
import { ServerDirectory } from '#control/drivers/zookeeper/server-directory.ts';
import { tryFileOperation } from '#control/jobs/file-errors.ts';
import { readBootRecord } from '#control/supervisor/boot-record.ts';
import { archiveName, memberFolders } from '#control/supervisor/data-folder.ts';
import type { EnsembleRecord } from '#control/supervisor/ensemble-file.ts';
import type { ChangeEnvironment } from '#control/supervisor/environment.ts';
import { waitForLeader } from '#control/supervisor/wait-for-leader.ts';
import { isInFolder } from '#features/shared/tree-files/in-folder.ts';
import { zookeeperDataErrors, zookeeperDataMessages } from '#i18n/messages/zookeeper-data.en.ts';
import { configuredDirectories } from '#zookeeper-files/input/configured-directories.ts';
import { EnsembleFiles } from '../tree-history/ensemble-files.ts';
import type { ReplacedServer } from './jobs.ts';

interface DataFolder {
  readonly path: string;
  readonly record: EnsembleRecord;
}

/** Fails if a server is configured to keep its data outside its server directory. */
export async function locateServers({ path, record }: DataFolder): Outcome<ReplacedServer[]> {
  const located = await tryFileOperation(() => {
    const servers = record.members.map(({ id }) => ({
      id,
      ...configuredDirectories(path, id, 'nextStart'),
      serverList: publishedList(new ServerDirectory(path, id).readNextConfiguration()),
      archive: join(path, archiveName(id, Date.now())),
    }));
    const outside = servers.find(({ id, data, logs }) =>
      [data, logs].some((folder) => !isInFolder(folder, dirname(memberFolders(path, id).data))),
    );
    return outside === undefined
      ? ok(servers)
      : fail(zookeeperDataErrors.outsideServerDirectory({ member: outside.id }));
  });
  return located.ok ? located.value : located;
}

/** Runs `write` while all servers are stopped, and then waits for a leader. */
export async function replaceServerFiles<Value>(
  environment: ChangeEnvironment,
  { kind, servers }: { readonly kind: 'restore' | 'recovery'; readonly servers: readonly ReplacedServer[] },
  write: () => Outcome<Value>,
): Outcome<Value & { readonly archived: string[] }> {
  const { memberProcesses, ensembleStore } = environment;
  const running = memberProcesses.members.filter(({ isDown }) => !isDown);
  const files = new EnsembleFiles(environment);
  const end = await files.readEnd();
  const written = await memberProcesses.whileAllDown(async () => {
    // A repair must not depend on the history. Without these files, it shows a gap instead of the last writes.
    const retained = await tryFileOperation(() => files.retainAll());
    const done = await write();
    if (retained.ok && done.ok) await tryFileOperation(() => files.retained.markReplaced({ kind, ...end }));
    return done;
  });
  if (!written.ok) {
    await Promise.all(running.map((member) => member.start()));
    return written;
  }
  const started = await Promise.all(memberProcesses.members.map((member) => member.start()));
  const failed = started.filter((result) => !result.ok);
  const elected =
    started.length - failed.length < majorityOf(started.length)
      ? failed[0]
      : await waitForLeader(environment, null);
  if (elected?.ok === false)
    return fail({ ...elected.error, meaning: zookeeperDataMessages.restoredWithoutQuorum });
  return ok({ ...written.value, archived: archivesOf(servers, ensembleStore.path) });
}

/** The folders that have received old files, relative to the data folder. */
export function archivesOf(servers: readonly ReplacedServer[], dataFolder: string): string[] {
  return servers
    .filter(({ archive }) => existsSync(archive))
    .map(({ archive }) => relative(dataFolder, archive));
}

/** The last zxid that each server reported. The boot records outlive the data directories. */
export function recordedZxids({ path, record }: DataFolder): number[] {
  return record.members.map(
    ({ id, incarnation }) =>
      readBootRecord(memberFolders(path, id).bootFile, incarnation.toString(16))?.committed?.commit ?? 0,
  );
}

export function highestEpochSeen(folder: DataFolder): number {
  return epochOf(Math.max(...recordedZxids(folder)));
}
