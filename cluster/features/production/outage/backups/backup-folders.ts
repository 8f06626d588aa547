/** The folders that hold backups of remote clusters, and an index of them in Muster's home. All functions throw system errors. */

import { existsSync, readdirSync, rmSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { z } from 'zod';
import type { BackupTitle, RemoteBackup, RemoteBackupList } from '#api/recovery/backups.ts';
import { keepInvalidFile } from '#control/supervisor/file-warnings.ts';
import { makeFolder } from '#control/supervisor/make-folder.ts';
import { readJson } from '#control/supervisor/read-json.ts';
import { writeJson } from '#control/supervisor/write-json.ts';
import { syncFolder } from '#engine/runtime/durable-file.ts';
import { readBackupHeader } from '#features/shared/tree-files/backup-format.ts';
import { incompleteText } from '#features/shared/tree-files/incomplete-tree.ts';
import { errorText } from '#i18n/error.ts';
import { backupIndexKind } from '#migrations/home.ts';
import { sourceKey, withoutLogin } from '../hosts/sources.ts';
import { shortId } from '../repair-plan/losses.ts';

const indexEntry = z.object({
  folder: z.string(),
  /** The cluster's id, as in the header of each backup. A folder can also hold those of other clusters. */
  cluster: z.string(),
  /** The id of a saved connection, and the sources and identities of the servers. */
  keys: z.array(z.string()),
});
const indexFile = { ...backupIndexKind, schema: indexEntry };
type IndexEntry = z.infer<typeof indexEntry>;

const indexFolder = (home: string) => join(home, 'backups', 'index');

export const clusterIdOf = (keys: readonly string[]): string => shortId(...keys.map(withoutLogin).sort());

export const defaultFolder = (home: string, cluster: string): string => join(home, 'backups', cluster);

/** Each entry has its own file, because the backups of several clusters can run at once. */
export function registerFolder(home: string, entry: IndexEntry): void {
  makeFolder(indexFolder(home));
  const file = join(indexFolder(home), `${shortId(entry.folder, entry.cluster)}.json`);
  const previous = readJson(file, indexFile);
  if (!previous.ok) keepInvalidFile(file, previous.error);
  writeJson(file, indexFile, entry);
}

/** A backup gets its name only after it has been read back. */
export const describeBackup = (file: string, title: BackupTitle): RemoteBackup => ({
  ...title,
  file,
  name: basename(file),
  sizeBytes: statSync(file).size,
  verified: { atMs: title.takenAtMs, problem: incompleteText(title) },
});

const namesIn = (folder: string) => (existsSync(folder) ? readdirSync(folder).sort() : []);

async function listFolder({ folder, cluster }: Omit<IndexEntry, 'keys'>): Promise<RemoteBackupList> {
  const list: RemoteBackupList = { backups: [], unreadable: [] };
  for (const name of namesIn(folder).filter((it) =>
    /^\d{4}-[\d.T-]+Z-[\da-f]+(?:\.incomplete)?\.gz$/.test(it),
  )) {
    const file = join(folder, name);
    try {
      const title = await readBackupHeader(file);
      if (title.cluster === cluster) list.backups.push(describeBackup(file, title));
    } catch (failure) {
      list.unreadable.push({ name: file, problem: errorText(failure) });
    }
  }
  return list;
}

/** The backups that were taken with one of these connection ids or sources, oldest first. */
export async function findBackups(home: string, keys: readonly string[]): Promise<RemoteBackupList> {
  const wanted = keys.map(sourceKey);
  const lists: RemoteBackupList[] = [];
  for (const name of namesIn(indexFolder(home)).filter((it) => it.endsWith('.json'))) {
    const file = join(indexFolder(home), name);
    const entry = readJson(file, indexFile);
    if (!entry.ok) lists.push({ backups: [], unreadable: [{ name: file, problem: entry.error.problem }] });
    else if (entry.value?.keys.some((key) => wanted.includes(sourceKey(key))))
      lists.push(await listFolder(entry.value));
  }
  return {
    backups: lists.flatMap(({ backups }) => backups).sort((a, b) => a.takenAtMs - b.takenAtMs),
    unreadable: lists.flatMap(({ unreadable }) => unreadable),
  };
}

/** Keeps `keep` complete backups including `taken`, and those that are `later`: the cluster may have lost their data. */
export async function pruneBackups(folder: string, taken: RemoteBackup, keep: number | null) {
  const { backups } = await listFolder({ folder, cluster: `${taken.cluster}` });
  const later = backups.filter(({ zxid }) => Number(zxid) > Number(taken.zxid));
  if (keep === null || taken.incomplete !== undefined) return { removed: [], later: [] };
  const older = backups.filter((it) => it.name !== taken.name && !later.includes(it));
  const kept = older
    .filter(({ incomplete }) => incomplete === undefined)
    .reverse()
    .slice(0, keep - 1);
  const removed = older.filter((it) => !kept.includes(it));
  for (const { file } of removed) rmSync(file, { force: true });
  syncFolder(folder);
  return { removed, later };
}
