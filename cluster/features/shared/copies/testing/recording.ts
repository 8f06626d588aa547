/** The files that a real ensemble wrote at several stages of an outage, with the tree that its clients read. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { brotliCompressSync, brotliDecompressSync } from 'node:zlib';
import { configPath } from '#base/path.ts';
import { isSession } from '#engine/store/owner.ts';
import type { Acl, Stat } from '#engine/store/records.ts';
import { statOf } from '#engine/store/znode.ts';
import { statView } from '#features/shared/znodes/client/znode-convert.ts';
import type { ImportedTree } from '#zookeeper-files/format/imported-tree.ts';

/** The files of a folder `version-2`, by name. */
export type Files = Readonly<Record<string, Buffer>>;

/** Everything that a client can read about each znode, by its path. */
export type FlatTree = Readonly<Record<string, ReturnType<typeof flatZnode>>>;

export type Stage =
  /** This stage is in the first epoch. Server 2 was stopped for a while after this. */
  | 'early'
  /** All servers have crashed. Server 3 was the leader, and logged three proposals that the others never received. */
  | 'crashed'
  /** Servers 1 and 2 went on in a second epoch, and server 3 joined them later. Server 1 logged every transaction. */
  | 'final'
  /** Servers 1 and 2 were started on their `early` files, and took other writes. */
  | 'staleMajority'
  /** Servers 1 and 2 were started without files, and took other writes. */
  | 'emptyMajority';

export interface Recording {
  readonly stages: Readonly<Record<Stage, readonly Files[]>>;
  /** The tree at the stage `final`. */
  readonly tree: FlatTree;
}

export function saveRecording(file: string, { stages, tree }: Recording): void {
  const text = JSON.stringify({ stages, tree }, (_name, value) =>
    value?.type === 'Buffer' ? { hex: Buffer.from(value).toString('hex') } : value,
  );
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, brotliCompressSync(text));
}

export function loadRecording(file: string): Recording {
  return JSON.parse(brotliDecompressSync(readFileSync(file)).toString(), (_name, value) =>
    typeof value?.hex === 'string' ? Buffer.from(value.hex, 'hex') : value,
  );
}

/**
 * Loads a stored recording. To renew one, copy it from `.cache/recordings` after `recover-files.interop.test.ts` has
 * run. Tests with fixed seeds depend on those of 3.4.14 and 3.5.9.
 */
export function storedRecording(version: '3.4.14' | '3.5.9' | '3.9.3'): Recording {
  return loadRecording(join(import.meta.dirname, `${version}.json.br`));
}

export function writeFiles(folder: string, files: Files = {}): void {
  mkdirSync(folder, { recursive: true });
  for (const [name, bytes] of Object.entries(files)) writeFileSync(join(folder, name), bytes);
}

/** Writes `zk1`, `zk2` and so on, and returns `folder`. */
export function writeServers(folder: string, servers: readonly (Files | undefined)[]): string {
  for (const [index, files] of servers.entries()) {
    writeFiles(join(folder, `zk${index + 1}`, 'version-2'), files);
    writeFileSync(join(folder, `zk${index + 1}`, 'myid'), `${index + 1}\n`);
  }
  return folder;
}

export function flatZnode(data: Uint8Array | null, acl: readonly Acl[], stat: Stat) {
  return { data: Buffer.from(data ?? []).toString(), acl, ...statView(stat) };
}

/** Each server maintains these znodes itself. */
export const isServerLocal = (path: string): boolean =>
  path === configPath || path === '/zookeeper' || path.endsWith('/zookeeper_stats');

export function flatten({ tree, toOriginalId }: Pick<ImportedTree, 'tree' | 'toOriginalId'>): FlatTree {
  const flat: Record<string, FlatTree[string]> = {};
  tree.visitAll((znode) => {
    const { path, data, acl, owner } = znode;
    const stat = { ...statOf(znode), ...(isSession(owner) && { foreignOwner: BigInt(toOriginalId(owner)) }) };
    if (!isServerLocal(path)) flat[path] = flatZnode(data, acl.acl, stat);
  });
  return flat;
}
