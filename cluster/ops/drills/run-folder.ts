/**
 * The folder of one run: its ensemble's data, and which process conducts it. A run whose process is gone left
 * members, a workload and files behind; whoever starts the next one tidies up after it.
 */
import { existsSync, readdirSync, renameSync, rmSync, statfsSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { LocalText } from '../../api/drills.ts';
import { makeFolder } from '../../supervisor/make-folder.ts';
import { endOrphan, recordProcess, runningProcess } from '../../supervisor/process-record.ts';
import { endOrphanJobs } from '../jobs/offline-work.ts';

export interface RunFolder {
  /** The data folder of the run's ensemble; it does not exist yet. */
  readonly dataFolder: string;
  /** Everything goes; nothing of the run may be running. */
  remove(): void;
  /** It stays, also when the next run begins. */
  keep(): void;
}

const dataFolderName = 'data';
const hostFileName = 'host.json';
const keptFileName = 'kept';
const freeBytesMin = 256 * 1024 ** 2;
/** A folder without the name of its process is being made, or its maker was killed meanwhile. */
const makingMaxMs = 60_000;

/** Makes the folder of a new run below `runsFolder`. */
export function makeRunFolder(runsFolder: string, run: string): RunFolder {
  const path = join(runsFolder, run);
  makeFolder(path);
  recordProcess(join(path, hostFileName), process.pid);
  return {
    dataFolder: join(path, dataFolderName),
    remove: () => rmSync(path, { recursive: true, force: true, maxRetries: 5 }),
    keep: () => writeFileSync(join(path, keptFileName), ''),
  };
}

/** A drill that goes wrong must not fill the disk of who practises: why it has to end; null: there is room. */
export function lackOfRoom(runsFolder: string, bytesMin: number = freeBytesMin): LocalText | null {
  const { bavail, bsize } = statfsSync(runsFolder);
  if (bavail * bsize >= bytesMin) return null;
  const megabytes = Math.round(bytesMin / 1024 ** 2);
  return {
    en: `The disk is nearly full: ${runsFolder} has less than ${megabytes} MB left. Make room, then run the drill again.`,
    zh: `磁盘即将写满：${runsFolder} 剩余空间不足 ${megabytes} MB。请腾出空间后重新运行演练。`,
  };
}

/** Ends and removes what is left of runs whose process is gone; returns their names. */
export async function sweepRuns(runsFolder: string): Promise<readonly string[]> {
  const dead = namesIn(runsFolder).filter((run) => isDead(join(runsFolder, run)));
  const swept = await Promise.all(dead.map((run) => sweep(runsFolder, run)));
  return swept.flatMap((run) => (run === null ? [] : [run])).sort();
}

function isDead(path: string): boolean {
  if (existsSync(join(path, keptFileName))) return false;
  const host = join(path, hostFileName);
  if (existsSync(host)) return runningProcess(host) === null;
  const madeAtMs = statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? Date.now();
  return Date.now() - madeAtMs > makingMaxMs;
}

/** Null: somebody else was faster. */
async function sweep(runsFolder: string, run: string): Promise<string | null> {
  const left = join(runsFolder, run);
  await Promise.all([...processFiles(left).map(endOrphan), endOrphanJobs(join(left, dataFolderName))]);
  // Of two that find it at the same moment, one can rename it.
  const path = join(runsFolder, `${run}.swept-${process.pid}`);
  try {
    renameSync(left, path);
  } catch (failure) {
    if ((failure as NodeJS.ErrnoException).code === 'ENOENT') return null;
    throw failure;
  }
  rmSync(path, { recursive: true, force: true, maxRetries: 5 });
  return run.replace(/\.swept-\d+$/, '');
}

/** Every process of an ensemble is on record beside what it works on: members, and `workload.process.json` for clients. */
function processFiles(path: string): readonly string[] {
  return readdirSync(path, { recursive: true, encoding: 'utf8' })
    .filter((name) => /(^|[/\\.])process\.json$/.test(name))
    .map((name) => join(path, name));
}

function namesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder);
  } catch (failure) {
    if ((failure as NodeJS.ErrnoException).code === 'ENOENT') return [];
    throw failure;
  }
}
