/** Inspects the files of every server of a local ZooKeeper ensemble. */
import { join } from 'node:path';
import { directoryState, type RecoveryScan, type ScannedMember } from '#api/recovery/recovery.ts';
import { majorityOf } from '#base/majority.ts';
import { memberFolders } from '#control/supervisor/data-folder.ts';
import type { EnsembleRecord } from '#control/supervisor/ensemble-file.ts';
import { runningProcess } from '#control/supervisor/process-record.ts';
import { knownServer } from '#features/practice/recovery/known-server.ts';
import { scanServer } from '#features/shared/server-scan/worker/server-scan.ts';
import { configuredDirectories } from '#zookeeper-files/input/configured-directories.ts';
import { versionFolder } from '#zookeeper-files/input/data-files.ts';
import { summarizeFiles } from './folder-scan.ts';

/** Recommends no survivor, because ZooKeeper's election chooses the most recent log itself. */
export async function scanServers(dataFolder: string, record: EnsembleRecord): Promise<RecoveryScan> {
  const members: ScannedMember[] = [];
  for (const member of record.members) {
    const { id, membership, incarnation } = member;
    const directories = configuredDirectories(dataFolder, id);
    const directory = await scanServer(directories, knownServer(dataFolder, member));
    members.push({
      member: id,
      folder: directories.data,
      membership,
      recordedIncarnation: incarnation.toString(16),
      runs: runningProcess(memberFolders(dataFolder, id).processFile) !== null,
      olderCopy: false,
      files: directory.kind === 'server' ? summarizeFiles(join(directories.data, versionFolder)) : null,
      directory,
    });
  }
  const voters = members.filter(({ membership }) => membership === 'voter');
  const intact = voters
    .filter(({ directory }) => directoryState(directory) === 'intact')
    .map(({ member }) => member);
  return { recommended: null, majority: intact.length >= majorityOf(voters.length) ? intact : null, members };
}
