/**
 * A new founding on its way into the data folder. The offline program prepares it aside, complete; giving the
 * folder its name is the one moment at which it happens:
 *
 *   refounding.draft/        being prepared: of no meaning
 *   refounding/              to be put in place, also by the next supervisor, however often it takes
 *     ensemble.json          the record from then on
 *     <id>/                  the data directory of a member
 */
import { existsSync, renameSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { errorText } from '../../base/i18n/error.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import { archiveDirectory, archiveName, archivePath, memberFolders } from '../../supervisor/data-folder.ts';
import { type EnsembleRecord, readEnsembleFile } from '../../supervisor/ensemble-file.ts';
import { folderUnusable, type StartError } from '../../supervisor/failures.ts';
import { forgetLife } from '../../supervisor/life-record.ts';
import { makeFolder } from '../../supervisor/make-folder.ts';
import { syncFolder } from '../../supervisor/sync-folder.ts';
import { writeJson } from '../../supervisor/write-json.ts';

const recordFile = 'ensemble.json';

export interface RefoundingFolders {
  readonly draft: string;
  readonly ready: string;
}

export function refoundingFolders(path: string): RefoundingFolders {
  return { draft: join(path, 'refounding.draft'), ready: join(path, 'refounding') };
}

/** A founding that is prepared, under the draft's name, becomes one that happens. */
export function decideRefounding(path: string, record: EnsembleRecord): void {
  const { draft, ready } = refoundingFolders(path);
  writeJson(join(draft, recordFile), record);
  renameSync(draft, ready);
  syncFolder(path);
}

/**
 * Puts a founding in place that was decided on: old directories go to the archive. Nothing may be at work in the
 * folder. Null: there is none. `path`: the data folder.
 */
export function finishRefounding(path: string): Result<EnsembleRecord | null, StartError> {
  const { draft, ready } = refoundingFolders(path);
  try {
    rmSync(draft, { recursive: true, force: true });
    if (!existsSync(ready)) return ok(null);
    const record = readEnsembleFile(join(ready, recordFile));
    if (!record.ok) return fail(folderUnusable(path, record.error.problem));
    for (const { id } of record.value.members) installDirectory(path, { id, from: join(ready, String(id)) });
    replaceRecord(path, record.value);
    // Half removed under this name, it would have to be put in place once more.
    renameSync(ready, draft);
    rmSync(draft, { recursive: true });
    return ok(record.value);
  } catch (failure) {
    return fail(folderUnusable(path, errorText(failure)));
  }
}

/** The old one goes where the old directories are: it says whose they were, and holds their secret. */
function replaceRecord(path: string, record: EnsembleRecord): void {
  const file = join(path, recordFile);
  const old = readEnsembleFile(file);
  if (old.ok && old.value.clusterId !== record.clusterId) {
    const archive = join(path, `${archivePath('ensemble', Date.now())}.json`);
    makeFolder(dirname(archive));
    writeJson(archive, old.value);
  }
  writeJson(file, record);
}

/** Does nothing when it was done before. */
function installDirectory(path: string, { id, from }: { readonly id: number; readonly from: string }): void {
  if (!existsSync(from)) return;
  const { data, lifeFile } = memberFolders(path, id);
  archiveDirectory(path, id, archiveName(id, Date.now()));
  forgetLife(lifeFile);
  makeFolder(dirname(data));
  renameSync(from, data);
  syncFolder(dirname(data));
}
