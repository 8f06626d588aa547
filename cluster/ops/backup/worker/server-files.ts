/** Finds the snapshots and the transaction logs of a ZooKeeper server, by their names (`FileSnap`, `Util`). */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { decompress, readChunks, regularFile } from '../../../node/text-file.ts';
import { decompressSnappy, snappyBlocks } from './snappy.ts';

export interface DataFile {
  readonly path: string;
  /** From the file name: the last zxid before a snapshot started, or the first zxid in a log. */
  readonly zxid: number;
}

const unpackedLogBytesMax = 200 * 1024 * 1024;
const versionFolder = 'version-2';
const fileNamePattern = /^(snapshot|log)\.([0-9a-f]{1,14})(\.gz|\.snappy)?$/;

/** Files of one kind in a server's `dataDir` or `dataLogDir`, or in the folder `version-2` itself; oldest first. */
export function listDataFiles(folder: string, kind: 'snapshot' | 'log'): readonly DataFile[] {
  const inner = join(folder, versionFolder);
  const directory = statSync(inner, { throwIfNoEntry: false })?.isDirectory() === true ? inner : folder;
  return readdirSync(directory)
    .flatMap((file) => {
      const [, fileKind, zxid = ''] = fileNamePattern.exec(file) ?? [];
      return fileKind === kind ? [{ path: join(directory, file), zxid: Number.parseInt(zxid, 16) }] : [];
    })
    .sort((a, b) => a.zxid - b.zxid);
}

/** Decompresses incrementally, so a corrupt file fails early. Throws `MalformedInput`. */
export function snapshotChunks(path: string): Iterable<Uint8Array> | AsyncIterable<Uint8Array> {
  return path.endsWith('.snappy') ? snappyBlocks(readFileSync(regularFile(path))) : readChunks(path);
}

/** ZooKeeper does not compress logs, but operators do. Throws `MalformedInput`. */
export function readLogFile(path: string): Uint8Array {
  const bytes = readFileSync(regularFile(path));
  return path.endsWith('.snappy') ? decompressSnappy(bytes) : decompress(bytes, unpackedLogBytesMax);
}

/** Returns null if the snapshot file was renamed. */
export function zxidInName(path: string): number | null {
  const [, kind, zxid = ''] = fileNamePattern.exec(basename(path)) ?? [];
  return kind === 'snapshot' ? Number.parseInt(zxid, 16) : null;
}
