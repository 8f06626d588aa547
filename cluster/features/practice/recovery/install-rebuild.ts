/**
 * Crash-safe installation of a rebuilt ensemble. A job stages all files, and renaming the folder commits
 * them.
 *
 *   rebuild.draft/       incomplete; discarded at startup
 *   rebuild/             committed; installation resumes after a crash
 *     ensemble.json      the new ensemble record
 *     <id>/              a member's new data directory
 */

import { existsSync, renameSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fail, ok, type Result } from '#base/result.ts';
import { deleteBootRecord } from '#control/supervisor/boot-record.ts';
import {
  archiveDirectory,
  archiveName,
  archivePath,
  memberFolders,
} from '#control/supervisor/data-folder.ts';
import {
  type EnsembleRecord,
  readEnsembleFile,
  writeEnsembleFile,
} from '#control/supervisor/ensemble-file.ts';
import type { StartError } from '#control/supervisor/failures.ts';
import { makeFolder } from '#control/supervisor/make-folder.ts';
import { syncFolder } from '#engine/runtime/durable-file.ts';
import { errorText } from '#i18n/error.ts';
import { supervisorErrors } from '#i18n/messages/supervisor.en.ts';
import { formerRebuildFolders } from '#migrations/data-folder.ts';

const recordFile = 'ensemble.json';

export interface RebuildFolders {
  readonly draft: string;
  readonly ready: string;
}

export function rebuildFolders(path: string): RebuildFolders {
  return {
    draft: join(path, 'rebuild.draft'),
    ready: join(path, 'rebuild'),
  };
}

export function commitRebuild(path: string, record: EnsembleRecord): void {
  const { draft, ready } = rebuildFolders(path);
  writeEnsembleFile(join(draft, recordFile), record);
  renameSync(draft, ready);
  syncFolder(path);
}

/**
 * Installs a committed rebuild in the data folder `path` and archives the old directories. No member or job
 * may be running. The result is null if no rebuild is pending.
 */
export function finishRebuild(path: string): Result<EnsembleRecord | null, StartError> {
  const { draft, ready } = rebuildFolders(path);
  try {
    rmSync(draft, { recursive: true, force: true });
    rmSync(join(path, formerRebuildFolders.draft), { recursive: true, force: true });
    const former = join(path, formerRebuildFolders.ready);
    if (existsSync(former)) renameSync(former, ready);
    if (!existsSync(ready)) return ok(null);
    const record = readEnsembleFile(join(ready, recordFile));
    if (!record.ok)
      return fail(supervisorErrors.folderUnusable({ folder: path, problem: record.error.problem }));
    for (const { id } of record.value.members) installDirectory(path, { id, from: join(ready, String(id)) });
    replaceRecord(path, record.value);
    // Rename first: a partly deleted folder must not look like a pending rebuild.
    renameSync(ready, draft);
    rmSync(draft, { recursive: true });
    return ok(record.value);
  } catch (failure) {
    return fail(supervisorErrors.folderUnusable({ folder: path, problem: errorText(failure) }));
  }
}

/** Archives the old record, which holds the identities and secret of the archived directories. */
function replaceRecord(path: string, record: EnsembleRecord): void {
  const file = join(path, recordFile);
  const old = readEnsembleFile(file);
  if (old.ok && old.value.clusterId !== record.clusterId) {
    const archive = join(path, `${archivePath('ensemble', Date.now())}.json`);
    makeFolder(dirname(archive));
    writeEnsembleFile(archive, old.value);
  }
  writeEnsembleFile(file, record);
}

/** Idempotent. */
function installDirectory(path: string, { id, from }: { readonly id: number; readonly from: string }): void {
  if (!existsSync(from)) return;
  const { data, bootFile } = memberFolders(path, id);
  archiveDirectory(path, id, archiveName(id, Date.now()));
  deleteBootRecord(bootFile);
  makeFolder(dirname(data));
  renameSync(from, data);
  syncFolder(dirname(data));
}
