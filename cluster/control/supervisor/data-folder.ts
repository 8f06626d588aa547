/**
 * The layout of an ensemble's data folder:
 *
 *   ensemble.json              configuration and membership
 *   supervisor.lock            the supervisor that owns the folder
 *   members/<id>/data/         the data directory, written only by the member
 *   members/<id>/log/          diagnostic logs
 *   members/<id>/process.json  the running process
 *   members/<id>/life.json     the last reported boot count
 *   proxies.*                  the output and the pid of the ZooKeeper engine's proxy process
 *   faults/                    injected faults and the data needed to heal them
 *   backups/                   backups and their schedule
 *   history/                   hard links to the snapshots and logs that give the past of the tree
 *   archive/                   old data directories, retained until the operator prunes them
 *
 * An absent or empty folder is new. Any other folder without a readable `ensemble.json` is left untouched.
 */

import { existsSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fail, ok, type Result } from '#base/result.ts';
import { syncFolder } from '#engine/runtime/durable-file.ts';
import { errorText } from '#i18n/error.ts';
import { supervisorErrors } from '#i18n/messages/supervisor.en.ts';
import { type EnsembleRecord, readEnsembleFile, writeEnsembleFile } from './ensemble-file.ts';
import type { StartError } from './failures.ts';
import { type FolderLock, type LockHolder, lockFileName, lockFolder } from './folder-lock.ts';
import { makeFolder } from './make-folder.ts';
import type { UnreadableFile } from './read-json.ts';

export interface DataFolder {
  readonly path: string;
  readonly lock: FolderLock;
  /** Null for a new folder. */
  readonly record: EnsembleRecord | null;
}

export interface MemberFolders {
  readonly data: string;
  readonly log: string;
  readonly logFile: string;
  readonly outputFile: string;
  readonly processFile: string;
  readonly bootFile: string;
}

const recordFileName = 'ensemble.json';
/** Files that operating systems create automatically. */
const ignoredNames = new Set(['.DS_Store', 'lost+found', 'desktop.ini', 'Thumbs.db']);

/** Creates the folder if necessary, locks it and reads `ensemble.json`. */
export function openDataFolder(path: string): Result<DataFolder, StartError> {
  try {
    makeFolder(path);
    const lock = lockDataFolder(path);
    if (!lock.ok) return lock;
    const record = readRecord(path);
    if (record.ok) return ok({ path, lock: lock.value, record: record.value });
    lock.value.release();
    return record;
  } catch (failure) {
    return fail(supervisorErrors.folderUnusable({ folder: path, problem: errorText(failure) }));
  }
}

/** Throws file system errors. */
export function lockDataFolder(path: string): Result<FolderLock, StartError> {
  const lock = lockFolder(path);
  return lock.ok ? lock : fail(folderInUse(path, lock.error));
}

export function saveRecord(path: string, record: EnsembleRecord): Result<null, StartError> {
  return tryWrite(path, () => writeEnsembleFile(join(path, recordFileName), record));
}

/**
 * Syncs the members' directory entries before saving the record. After a crash, a record without its
 * directories would look like data loss, whereas directories without a record are simply recreated.
 */
export function saveRecordWithDirectories(path: string, record: EnsembleRecord): Result<null, StartError> {
  return tryWrite(path, () => {
    const members = join(path, 'members');
    for (const { id } of record.members) {
      const folder = join(members, String(id));
      if (existsSync(folder)) syncFolder(folder);
    }
    syncFolder(members);
    writeEnsembleFile(join(path, recordFileName), record);
  });
}

function tryWrite(path: string, write: () => void): Result<null, StartError> {
  try {
    write();
    return ok(null);
  } catch (failure) {
    return fail(supervisorErrors.folderUnusable({ folder: path, problem: errorText(failure) }));
  }
}

export function memberFolders(path: string, id: number): MemberFolders {
  const member = join(path, 'members', String(id));
  const log = join(member, 'log');
  return {
    data: join(member, 'data'),
    log,
    logFile: join(log, 'member.log'),
    outputFile: join(log, 'output.log'),
    processFile: join(member, 'process.json'),
    bootFile: join(member, 'life.json'),
  };
}

export function historyFolder(path: string): string {
  return join(path, 'history');
}

export function proxyFiles(path: string): Pick<MemberFolders, 'outputFile' | 'processFile'> {
  return { outputFile: join(path, 'proxies.log'), processFile: join(path, 'proxies.process.json') };
}

/** Deletes a partly created data directory. This is safe because a `creating` member has never participated. */
export function clearUnfinishedMember(path: string, record: EnsembleRecord, id: number): void {
  const status = record.members.find((member) => member.id === id)?.membership;
  if (status === 'creating') rmSync(memberFolders(path, id).data, { recursive: true, force: true });
}

/** An `unreadable` directory may be intact and must not be treated as lost. */
export type DirectoryState = 'absent' | 'empty' | 'present' | 'unreadable';

export function dataDirectoryState(path: string, id: number): DirectoryState {
  return directoryState(memberFolders(path, id).data);
}

export function isDirectoryLost(path: string, id: number): boolean {
  return ['absent', 'empty'].includes(dataDirectoryState(path, id));
}

/** Either file identifies the directory's member (wal/identity.ts). */
const identityFiles = ['identity', 'identity.copy'];

/** True if the directory has content but no identity file, so that no member can start on it. */
export function lacksIdentityFile(path: string, id: number): boolean {
  const { data } = memberFolders(path, id);
  const isPresent = dataDirectoryState(path, id) === 'present';
  return isPresent && !identityFiles.some((name) => existsSync(join(data, name)));
}

export function directoryState(folder: string): DirectoryState {
  try {
    return readdirSync(folder).some((name) => !ignoredNames.has(name)) ? 'present' : 'empty';
  } catch (failure) {
    return (failure as NodeJS.ErrnoException).code === 'ENOENT' ? 'absent' : 'unreadable';
  }
}

/**
 * Durably moves a data directory to `archive`, which is relative to the data folder. Idempotent. Returns
 * whether the archive exists, and throws on I/O errors.
 */
export function archiveDirectory(path: string, id: number, archive: string): boolean {
  const { data } = memberFolders(path, id);
  const target = join(path, archive);
  if (existsSync(target)) return true;
  if (dataDirectoryState(path, id) === 'absent') return false;
  makeFolder(dirname(target));
  renameSync(data, target);
  syncFolder(dirname(target));
  syncFolder(dirname(data));
  return true;
}

export function archiveName(id: number, nowMs: number): string {
  return archivePath(`member-${id}`, nowMs);
}

/** Returns a path relative to the data folder. The timestamp prefix sorts entries chronologically. */
export function archivePath(name: string, nowMs: number): string {
  const time = new Date(nowMs)
    .toISOString()
    .replaceAll(':', '')
    .replace(/\.\d+Z$/, 'Z');
  return `archive/${time}-${name}`;
}

/** Returns null for a new folder. */
export function readRecord(path: string): Result<EnsembleRecord | null, StartError> {
  const names = readdirSync(path).filter((name) => !isTransientFile(name) && !ignoredNames.has(name));
  if (names.length === 0) return ok(null);
  if (!names.includes(recordFileName)) return fail(unrelatedFolder(path, names));
  const record = readEnsembleFile(join(path, recordFileName));
  return record.ok ? record : fail(unreadableFolder(path, record.error));
}

/** Matches lock files and the temporary file of an interrupted save. */
function isTransientFile(name: string): boolean {
  return name.startsWith(lockFileName) || name === `${recordFileName}.draft`;
}

function folderInUse(folder: string, { pid, isSure }: LockHolder): StartError {
  return {
    code: 'folderInUse',
    what: `Another Muster${pid === null ? '' : ` (process ${pid})`} is running on ${folder}.`,
    meaning: 'Only one supervisor can use a data folder at a time.',
    todo: isSure
      ? 'Use the running one, stop it first, or choose another folder with --data.'
      : `Check process ${pid}. If it is Muster, use or stop it; otherwise delete ${join(folder, lockFileName)} and retry.`,
    facts: { folder, pid },
  };
}

function unrelatedFolder(folder: string, names: readonly string[]): StartError {
  const examples = names.slice(0, 3).join(', ');
  return supervisorErrors.unrelatedFolder(
    { folder, files: names.length > 3 ? `${examples}, …` : examples },
    { folder, found: examples },
  );
}

function unreadableFolder(folder: string, { kind, problem }: UnreadableFile): StartError {
  if (kind === 'olderFormat') {
    return supervisorErrors.olderFolder({ file: join(folder, recordFileName), problem }, { folder, problem });
  }
  if (kind === 'newerFormat') {
    return supervisorErrors.newerFolder({ file: join(folder, recordFileName), problem }, { folder, problem });
  }
  return supervisorErrors.damagedFolder({ file: join(folder, recordFileName), problem }, { folder, problem });
}

/** The ensemble's record and its members' data directories. */
export function storedPaths(path: string, members: readonly { readonly id: number }[]): readonly string[] {
  return [
    join(path, recordFileName),
    historyFolder(path),
    ...members.map(({ id }) => memberFolders(path, id).data),
  ];
}
