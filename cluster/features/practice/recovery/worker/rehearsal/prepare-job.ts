/** Job that assigns copies of data directories to the members of a rehearsal. It reads only ids, roles and the need for a login from a configuration. */

import { chmodSync, constants, copyFileSync, rmSync, writeFileSync } from 'node:fs';
import { totalmem } from 'node:os';
import { join } from 'node:path';
import { parseProperties } from '#base/properties.ts';
import { fail, ok } from '#base/result.ts';
import { type ListedServer, listedServers } from '#control/drivers/zookeeper/configuration.ts';
import type { JobInput, JobOutcome } from '#control/jobs/jobs.ts';
import { catchFileErrors } from '#control/jobs/unusable-file.ts';
import { makeFolder } from '#control/supervisor/make-folder.ts';
import type { Tree } from '#engine/store/tree.ts';
import type { RehearsedServer, recoveryJobs } from '#features/practice/recovery/jobs.ts';
import { compareCopies, latestState } from '#features/shared/copies/compare-copies.ts';
import { serverLinesOf } from '#features/shared/copies/relate-histories.ts';
import { type Scan, scanCopies, scanPaths } from '#features/shared/copies/scan-copies.ts';
import { writeRecovered } from '#features/shared/copies/write-recovered.ts';
import { rehearsalErrors, rehearsalMessages } from '#i18n/messages/rehearsal.en.ts';
import type { FoundFile } from '#zookeeper-files/input/collect-files.ts';
import { versionFolder } from '#zookeeper-files/input/data-files.ts';
import { type Copy, listUnread, serverCopy } from '#zookeeper-files/input/group-copies.ts';
import { isMovedAside } from '#zookeeper-files/input/resolve-paths.ts';
import { removeClientAddresses } from './client-addresses.ts';
import { findsRequiredLogin } from './required-login.ts';
import { readServerLists } from './server-lists.ts';
import { measureNeeds } from './server-needs.ts';

const serversMax = 9;

type Definition = typeof recoveryJobs.prepareRehearsal;

export function prepareRehearsalJob({
  paths,
  relativeTo,
  originals,
}: JobInput<Definition>): JobOutcome<Definition> {
  const temporaryFolder = `${originals}.extracted`;
  return catchFileErrors(async () => {
    const { scan, listedInBackup } = await restoreSingleBackup(
      await scanPaths(paths, { temporaryFolder, relativeTo }),
      temporaryFolder,
    );
    const copies = scan.copies.filter(isServerDirectory);
    const { tree } = (await compareCopies(scan, latestState)).tree.imported;
    const stored = listedInBackup ?? storedServers(tree);
    const { usedMiB, ...measured } = measureNeeds(scan, tree);
    const [needed, total] = [
      usedMiB * copies.length,
      Math.floor(Math.min(totalmem(), process.constrainedMemory() || totalmem()) / 2 ** 20),
    ];
    if (needed > total) return fail(rehearsalErrors.tooLittleMemory({ needed, total }));
    const { lists, missing } = await readServerLists(copies, paths, relativeTo);
    const known = lists.some((list) => list?.length) ? lists.flatMap((list) => list ?? []) : stored;
    const copyIds = assignIds(
      copies,
      known.map(({ id }) => id),
    );
    // Members are numbered from 1. The order is kept, because the highest id wins a tied election.
    const ids = [...new Set([...copyIds, ...known.map(({ id }) => id)])].sort((a, b) => a - b);
    if (copies.length === 0 || ids.length > serversMax)
      return fail(rehearsalErrors.serverCount({ max: serversMax, servers: copies.length && ids.length }));
    const memberOfId = (id: number) => ids.indexOf(id) + 1;
    const everyone = ids.map((id) => ({
      id,
      isObserver: known.some((line) => line.id === id && line.isObserver),
    }));
    const hasIds = copies.some(({ myid }) => myid !== null);
    const copied: Pick<FoundFile, 'path' | 'kind'>[] = [];
    const servers = ids.map((id): RehearsedServer => {
      const copy = copies[copyIds.indexOf(id)];
      const myid = copy !== undefined && hasIds ? copy.myid : id;
      const files = writeOriginal(
        join(originals, String(memberOfId(id))),
        copy?.files ?? [],
        myid === null ? null : memberOfId(myid),
      );
      copied.push(...files);
      const listed = ids.length === 1 ? [] : (lists[copyIds.indexOf(id)] ?? everyone);
      return {
        member: memberOfId(id),
        copy: copy?.name ?? null,
        originalId: myid,
        listed: listed.map((line) => ({ member: memberOfId(line.id), isObserver: line.isObserver })),
      };
    });
    for (const { path, kind } of serverLinesOf(tree).some((line) => line.includes(';')) ? copied : [])
      if (kind === 'snapshot' || kind === 'log') await removeClientAddresses(path, kind);
    const unread = listUnread(scan.copies);
    const differences = [
      ...unread,
      ...missing,
      ...servers
        .filter(({ copy }) => copy === null)
        .map(({ member, originalId }) => rehearsalMessages.absentServer({ member, id: String(originalId) })),
      ...scan.copies
        .filter((copy) => !copies.includes(copy) && copy.data.kind !== 'unknown')
        .map(({ name }) => rehearsalMessages.unusedCopy({ name })),
      ...(hasIds || ids.length === 1 ? [] : [rehearsalMessages.generatedIds]),
      ...(copies.some(({ folders }) => folders.length > 1) ? [rehearsalMessages.oneFolder] : []),
    ];
    const requiresLogin = await findsRequiredLogin(paths, relativeTo);
    return ok({ servers, differences, unread, requiresLogin, ...measured });
  }).finally(() => rmSync(temporaryFolder, { recursive: true, force: true }));
}

const storedServers = (tree: Tree) => listedServers(parseProperties(serverLinesOf(tree).join('\n')));

/** Gives each server of a backup's ensemble the directory that a recovery would install. */
async function restoreSingleBackup(
  scan: Scan,
  folder: string,
): Promise<{ scan: Scan; listedInBackup?: readonly ListedServer[] }> {
  const [backup, other] = scan.copies;
  if (backup?.kind !== 'backup' || other !== undefined) return { scan };
  const comparison = await compareCopies(scan, latestState);
  if (comparison.view.plan === null) return { scan };
  const listed = storedServers(comparison.tree.imported.tree);
  await writeRecovered(comparison, comparison.view.plan, { out: folder });
  const ids = listed.length === 0 ? [1] : listed.map(({ id }) => id);
  const copies = ids.map((id) => ({ ...serverCopy(id, { data: folder, logs: folder }), name: backup.name }));
  return { scan: await scanCopies(copies, {}), listedInBackup: listed };
}

/** A server whose data is unknown must not start as an empty one. */
function isServerDirectory(copy: Copy): boolean {
  const isUnread = copy.data.kind === 'unknown' && copy.snapshots.length + copy.logs.length === 0;
  return copy.kind === 'directory' && !isMovedAside(copy) && !isUnread;
}

/** A copy without a `myid` of its own gets the lowest listed id that no other copy has, or else the lowest free one. */
function assignIds(copies: readonly Copy[], listed: readonly number[]): number[] {
  const myids = copies.map(({ myid }) => myid);
  const candidates = new Set([...listed.toSorted((a, b) => a - b), ...copies.map((_, index) => index + 1)]);
  const free = [...candidates].filter((id) => !myids.includes(id));
  return myids.map((myid, index) =>
    myid !== null && myids.indexOf(myid) === index ? myid : (free.shift() ?? 0),
  );
}

/** Returns the copied data files. */
function writeOriginal(folder: string, files: readonly FoundFile[], myid: number | null) {
  makeFolder(join(folder, versionFolder));
  if (myid !== null) writeFileSync(join(folder, 'myid'), `${myid}\n`);
  return files
    .filter(({ kind }) => ['snapshot', 'log', 'epoch'].includes(kind))
    .map(({ file, path, kind }) => {
      const target = join(folder, versionFolder, file);
      // This follows a symbolic link, so that no server can write to the input.
      copyFileSync(path, target, constants.COPYFILE_FICLONE);
      chmodSync(target, 0o600);
      return { path: target, kind };
    });
}
