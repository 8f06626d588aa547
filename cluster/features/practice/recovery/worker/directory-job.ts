/** Job that simulates manual edits of a stopped member's data directory during a drill. */

import { cpSync, existsSync, readdirSync, rmSync, statSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import type { DirectoryAction } from '#api/faults/faults.ts';
import { unreachable } from '#base/assert.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { JobInput, JobOutcome } from '#control/jobs/jobs.ts';
import { archiveDirectory, archiveName, memberFolders } from '#control/supervisor/data-folder.ts';
import { createDisk } from '#engine/runtime/disk.ts';
import { verifyWal } from '#engine/wal/offline/verify.ts';
import type { recoveryJobs } from '#features/practice/recovery/jobs.ts';
import type { DisplayText } from '#i18n/message.ts';
import { recoveryErrors, recoveryMessages } from '#i18n/messages/recovery.en.ts';

/** A description of the change, or the reason why there was nothing to change. */
type EditResult = Result<DisplayText, DisplayText>;

export async function editDirectoryJob({
  dataFolder,
  act,
}: JobInput<typeof recoveryJobs.actOnDirectory>): JobOutcome<typeof recoveryJobs.actOnDirectory> {
  const result = execute(dataFolder, act);
  return result.ok
    ? ok({ what: result.value })
    : fail(recoveryErrors.editFailed({ member: act.member, problem: result.error }, { member: act.member }));
}

function execute(path: string, { member, operation, from }: DirectoryAction): EditResult {
  const { data } = memberFolders(path, member);
  if (operation !== 'copyFrom' && !existsSync(data)) return fail(recoveryMessages.noDataDirectory);
  switch (operation) {
    case 'archive': {
      const archive = archiveName(member, Date.now());
      archiveDirectory(path, member, archive);
      return ok(recoveryMessages.directoryArchived({ member, archive }));
    }
    case 'delete':
      rmSync(data, { recursive: true });
      return ok(recoveryMessages.directoryDeleted({ member }));
    case 'copyFrom': {
      const source = from === null ? null : memberFolders(path, from).data;
      if (source === null || source === data || !existsSync(source))
        return fail(recoveryMessages.nothingToCopy);
      rmSync(data, { recursive: true, force: true });
      cpSync(source, data, { recursive: true });
      return ok(recoveryMessages.directoryCopied({ member, from }));
    }
    case 'deleteNewestLog': {
      const newest = listFiles(data, 'log').at(-1);
      if (newest === undefined) return fail(recoveryMessages.noLog);
      rmSync(join(data, newest));
      return ok(recoveryMessages.logDeleted({ file: newest, member }));
    }
    case 'truncateLog':
      return truncateLog(data, member);
    case 'deleteSnapshots': {
      const snapshots = listFiles(data, 'snapshots');
      for (const file of snapshots) rmSync(join(data, file));
      return snapshots.length === 0
        ? fail(recoveryMessages.noSnapshots)
        : ok(recoveryMessages.snapshotsDeleted({ count: snapshots.length, member }));
    }
    default:
      return unreachable(operation);
  }
}

/** Truncates at the first corruption, or halves the newest non-empty segment of an intact log. */
function truncateLog(data: string, member: number): EditResult {
  const damage = verifyWal(createDisk(data)).findings.find(({ file }) => file.startsWith('log/'));
  const newest = listFiles(data, 'log').findLast((file) => statSync(join(data, file)).size > 0);
  const file = damage?.file ?? newest;
  if (file === undefined) return fail(recoveryMessages.logEmpty);
  const bytes = damage?.offset ?? Math.floor(statSync(join(data, file)).size / 2);
  truncateSync(join(data, file), bytes);
  return ok(recoveryMessages.logTruncated({ file, member, bytes }));
}

/** Oldest first, relative to the data directory. */
function listFiles(data: string, folder: string): readonly string[] {
  const path = join(data, folder);
  return existsSync(path)
    ? readdirSync(path)
        .sort()
        .map((name) => `${folder}/${name}`)
    : [];
}
