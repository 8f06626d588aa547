/**
 * Keeps the snapshots and logs of one member as hard links, so that they outlast its compaction. Nothing is copied.
 * Each folder has the layout of a data directory, and is named `START-MEMBER`. When the servers' files are replaced,
 * `-KIND-ZXID-TIME` is added to the name.
 */
import {
  existsSync,
  linkSync,
  readdirSync,
  renameSync,
  rmSync,
  type Stats,
  statfsSync,
  statSync,
} from 'node:fs';
import { rm } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { makeFolder } from '#control/supervisor/make-folder.ts';
import type { HistorySource } from '#features/shared/tree-files/source.ts';
import { listDataFiles, type ServerDirectories, versionFolder } from '#zookeeper-files/input/data-files.ts';

type Replacement = HistorySource['replacements'][number];

interface Folder {
  readonly path: string;
  readonly startMs: number;
  readonly member: number;
  readonly replacement: Replacement | null;
}

/** `name` is its path in a data directory. */
interface MemberFile {
  readonly name: string;
  readonly path: string;
}

const retainedBytesMax = 1024 ** 3;
const shareOfVolumeMax = 0.1;
const filesMax = 2_000;
const namePattern = /^(\d+)-(\d+)(?:-(restore|recovery)-([\da-f]+)-(\d+))?$/;
const identityFile = 'identity';

/** All methods throw system errors. */
export class RetainedFiles {
  readonly path: string;
  readonly #bytesMax: number;

  constructor(path: string, bytesMax = retainedBytesMax) {
    this.path = path;
    this.#bytesMax = bytesMax;
  }

  /** Newest first. */
  get folders(): readonly Folder[] {
    return listNames(this.path)
      .flatMap((name): Folder[] => {
        const [, startMs, member, kind, zxid = '', atMs] = namePattern.exec(name) ?? [];
        const replacement =
          kind === 'restore' || kind === 'recovery'
            ? ({ kind, afterZxid: Number.parseInt(zxid, 16), atMs: Number(atMs) } as const)
            : null;
        const path = join(this.path, name);
        return startMs === undefined
          ? []
          : [{ path, startMs: Number(startMs), member: Number(member), replacement }];
      })
      .sort((a, b) => b.startMs - a.startMs);
  }

  /**
   * The directories in the order in which the history prefers their snapshots. A later one adds only older snapshots, so
   * the members precede the replaced files: after a restore, they have the newest snapshot before it is retained.
   */
  sourceWith(members: readonly ServerDirectories[]): Pick<HistorySource, 'directories' | 'replacements'> {
    const { folders } = this;
    const select = (isReplaced: boolean) =>
      folders.flatMap(({ path, replacement }) =>
        (replacement !== null) === isReplaced ? { data: path, logs: path } : [],
      );
    return {
      directories: [...select(false), ...members, ...select(true)],
      replacements: folders.flatMap(({ replacement }) => replacement ?? []).reverse(),
    };
  }

  /** Links the member's new files. A name that now belongs to another file begins a new folder. */
  add(member: number, directories: ServerDirectories): void {
    const files = listFiles(directories);
    if (files.length === 0) return;
    const { folders } = this;
    const own = folders.find((folder) => folder.member === member && folder.replacement === null)?.path;
    const fits =
      own !== undefined && files.every(({ name, path }) => isSameFile(join(own, name), path) !== false);
    const startMs = Math.max(Date.now(), (folders[0]?.startMs ?? 0) + 1);
    const folder = fits ? own : join(this.path, `${startMs}-${member}`);
    for (const { name, path } of files) {
      const link = join(folder, name);
      if (existsSync(link)) continue;
      makeFolder(dirname(link));
      try {
        linkSync(path, link);
      } catch (failure) {
        // The member has just deleted it.
        if (existsSync(path)) throw failure;
      }
    }
  }

  /** A member never deletes its newest log. If it lacks that, its disk was lost, and the history loses the log too. */
  dropLostLog(member: number, directories: ServerDirectories): void {
    const folder = this.folders.find((it) => it.member === member && it.replacement === null)?.path;
    const newest = folder === undefined ? undefined : listLogs({ data: folder, logs: folder }).at(-1);
    if (newest === undefined) return;
    const logs = listLogs(directories);
    const own = logs.find(({ name }) => name === newest.name);
    const isLost = own === undefined ? logs.length === 0 : isSameFile(newest.path, own.path) === false;
    if (isLost) rmSync(newest.path, { force: true });
  }

  /** The snapshots of a diverged member hold a tree that the ensemble never had. */
  dropSnapshots(member: number): void {
    for (const { path } of this.folders.filter((it) => it.member === member && it.replacement === null))
      for (const snapshot of listSnapshots(path)) rmSync(snapshot.path, { force: true });
  }

  /** The highest zxid in the name of one of ZooKeeper's files. */
  get highestZxid(): number {
    const files = this.folders.flatMap(({ path }) => [
      ...listDataFiles(path, 'log'),
      ...listDataFiles(path, 'snapshot'),
    ]);
    return Math.max(0, ...files.map(({ zxid }) => zxid));
  }

  markReplaced({ kind, afterZxid, atMs }: Replacement): void {
    for (const { path, replacement } of this.folders)
      if (replacement === null) renameSync(path, `${path}-${kind}-${afterZxid.toString(16)}-${atMs}`);
  }

  clear(): void {
    rmSync(this.path, { recursive: true, force: true });
  }

  get sizeBytes(): number {
    return sizeOf(this.#files());
  }

  /** Deletes the oldest files beyond the limit. On a volume that is nearly full, half of the free space is left. */
  async prune(): Promise<void> {
    const files = this.#files();
    if (files.length === 0) return;
    const { blocks, bavail, bsize } = statfsSync(this.path);
    const unshared = sizeOf(files.filter(({ stats }) => stats.nlink === 1));
    const bytesMax = Math.min(this.#bytesMax, blocks * bsize * shareOfVolumeMax);
    let excess = Math.max(sizeOf(files) - bytesMax, unshared - (bavail * bsize + unshared) / 2);
    for (const [position, { path, stats }] of files.entries()) {
      if (excess <= 0 && files.length - position <= filesMax) break;
      await rm(path, { force: true });
      if (!files.some((other, at) => at > position && other.stats.ino === stats.ino))
        excess -= usedBytes(stats);
    }
    for (const { path } of this.folders)
      if (listFiles({ data: path, logs: path }).every(({ name }) => name === identityFile))
        rmSync(path, { recursive: true, force: true });
  }

  /** Oldest first. */
  #files(): readonly { readonly path: string; readonly stats: Stats }[] {
    return this.folders
      .flatMap(({ path }) => [...listSnapshots(path), ...listLogs({ data: path, logs: path })])
      .flatMap(({ path }) => {
        const stats = statSync(path, { throwIfNoEntry: false });
        return stats === undefined ? [] : { path, stats };
      })
      .sort((a, b) => a.stats.mtimeMs - b.stats.mtimeMs);
  }
}

/** ZooKeeper pads its logs without using the blocks. */
const usedBytes = ({ size, blocks }: Stats) => (blocks > 0 ? Math.min(size, blocks * 512) : size);

function sizeOf(files: readonly { readonly stats: Stats }[]): number {
  const sizes = new Map(files.map(({ stats }) => [stats.ino, usedBytes(stats)]));
  return [...sizes.values()].reduce((sum, size) => sum + size, 0);
}

const listNames = (folder: string) => (existsSync(folder) ? readdirSync(folder).sort() : []);

function listFiles(directories: ServerDirectories): readonly MemberFile[] {
  const identity = { name: identityFile, path: join(directories.data, identityFile) };
  return [
    ...(existsSync(identity.path) ? [identity] : []),
    ...listSnapshots(directories.data),
    ...listLogs(directories),
  ];
}

const listSnapshots = (data: string) => [
  ...listOwn(data, 'snapshots', '.snap'),
  ...listApache(data, 'snapshot'),
];
const listLogs = ({ data, logs }: ServerDirectories) => [
  ...listOwn(data, 'log', '.wal'),
  ...listApache(logs, 'log'),
];

function listOwn(data: string, folder: string, extension: string): readonly MemberFile[] {
  return listNames(join(data, folder))
    .filter((name) => name.endsWith(extension))
    .map((name) => ({ name: join(folder, name), path: join(data, folder, name) }));
}

function listApache(folder: string, kind: 'snapshot' | 'log'): readonly MemberFile[] {
  return listDataFiles(folder, kind).map(({ path }) => ({ name: join(versionFolder, basename(path)), path }));
}

/** Null if either is missing. */
function isSameFile(a: string, b: string): boolean | null {
  const [first, second] = [a, b].map((path) => statSync(path, { bigint: true, throwIfNoEntry: false })?.ino);
  return first === undefined || second === undefined ? null : first === second;
}
