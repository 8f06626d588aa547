/** Loads a job's source as a tree: the ensemble, a backup, a text export or Apache ZooKeeper data. */

import { readdirSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import type { ApiError } from '#api/errors.ts';
import type { BackupTitle } from '#api/recovery/backups.ts';
import { MalformedInput } from '#base/bytes.ts';
import { hex, type Zxid, zxid } from '#base/ids.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { catchFileErrors, UnusableFile, withFileContext } from '#control/jobs/unusable-file.ts';
import { readRange } from '#engine/runtime/text-file.ts';
import { DigestSum } from '#engine/store/digest.ts';
import type { SessionIdMapper } from '#engine/store/snapshot-file/file-format.ts';
import { beginStoreImage, type StoreImage } from '#engine/store/store-image.ts';
import { stateWith } from '#engine/store/store-state.ts';
import type { Tree } from '#engine/store/tree.ts';
import { incompleteness, rebuiltIncompleteness } from '#features/shared/tree-files/incomplete-tree.ts';
import type {
  EnsembleSource,
  JobSource,
  RaftSource,
  ZooKeeperSource,
} from '#features/shared/tree-files/source.ts';
import type { PastTree } from '#features/shared/tree-history/worker/open-piece.ts';
import { backupErrors, backupMessages } from '#i18n/messages/backup.en.ts';
import { treeFileMessages } from '#i18n/messages/tree-file.en.ts';
import type { ImportedTree } from '#zookeeper-files/format/imported-tree.ts';
import { isArchiveName } from '#zookeeper-files/input/classify-file.ts';
import { fileTypeOf, hasBackupMagic } from '#zookeeper-files/input/file-type.ts';
import { openServerTree } from '#zookeeper-files/tree/open-server.ts';
import type { ServerTree } from '#zookeeper-files/tree/server-tree.ts';
import type { ParsedBundle } from './bundle.ts';
import { protectCopy } from './copy-acls.ts';
import { EnsembleHistory } from './ensemble-history.ts';
import { checkJsonLines, readBundle } from './read-bundle.ts';
import { toReplayTarget } from './replay-target.ts';
import { stateAt } from './state-at.ts';
import { type LoadOptions, loadBackup } from './stored-tree.ts';
import { readCheckedTree, readEnsembleTree } from './zookeeper-tree.ts';
import { readZooNavigator } from './zoonavigator.ts';

export interface LoadedTree
  extends Pick<ParsedBundle, 'specified' | 'changes' | 'unrecorded' | 'masked' | 'provenance'> {
  readonly tree: Tree;
  readonly zxid: Zxid;
  /** For a subtree export, the original path of its root, including any chroot. Null for a complete tree. */
  readonly exportRoot: string | null;
  /** The subtrees that an export from a remote ensemble could not read, as paths in `tree`. */
  readonly unreadable: readonly string[];
  /** Starts a store image, from which a snapshot file can be written. */
  readonly beginImage: () => StoreImage;
  readonly toOriginalId?: SessionIdMapper;
  readonly incomplete?: BackupTitle['incomplete'];
}

/** Throws `UnusableFile`. */
export async function openSource(
  source: JobSource,
  options: LoadOptions = {},
): Promise<Result<LoadedTree, ApiError>> {
  if (source.kind === 'own') return openEnsembleTree(source);
  const loaded = await openFile(source.file, options);
  if (source.credential === undefined) return ok(loaded);
  protectCopy(loaded, source.credential);
  return ok({ ...loaded, specified: null });
}

/** Throws `UnusableFile`. */
export async function openEnsembleTree(source: EnsembleSource): Promise<Result<LoadedTree, ApiError>> {
  const { history, upTo } = source;
  const opened = await (source.engine === 'raft' ? openRaftTree(source) : openZooKeeperTree(source));
  if (opened.ok || history === undefined || upTo === null) return opened;
  const retained = await catchFileErrors(async () => {
    const ensemble = new EnsembleHistory();
    await ensemble.update(history);
    return ensemble.history.withTrees([Number(upTo)], (tree) => ok(fromPastTree(tree)));
  });
  return retained.ok ? retained : opened;
}

export function fromPastTree({ tree, zxid: lastZxid, toOriginalId }: PastTree): LoadedTree {
  const beginImage = () => beginStoreImage(stateWith(tree));
  const origin = { exportRoot: null, specified: null, unreadable: [] };
  return { tree, zxid: lastZxid, beginImage, ...origin, ...(toOriginalId && { toOriginalId }) };
}

async function openZooKeeperTree(source: ZooKeeperSource): Promise<Result<LoadedTree, ApiError>> {
  const read = await readEnsembleTree(source, readCheckedTree);
  return read.ok ? ok(fromServerTree(read.value)) : read;
}

async function openRaftTree(source: RaftSource): Promise<Result<LoadedTree, ApiError>> {
  const rebuilt = await stateAt(toReplayTarget(source), source);
  if (!rebuilt.ok) return fail(backupErrors.stateUnavailable({ problem: rebuilt.error }));
  const { state } = rebuilt.value;
  const { tree, zxid: lastZxid } = state;
  return ok({
    tree,
    zxid: lastZxid,
    exportRoot: null,
    specified: null,
    unreadable: [],
    beginImage: () => beginStoreImage(state),
    incomplete: rebuiltIncompleteness(source, lastZxid),
  });
}

/** Equal for trees with the same content and last zxid. */
export function treeFingerprint({ tree, zxid: lastZxid }: LoadedTree): string {
  return `${hex(lastZxid)} ${DigestSum.hex([tree.digest])}`;
}

/** Throws `UnusableFile`. */
export async function openFile(file: string, options: LoadOptions = {}): Promise<LoadedTree> {
  const { checkSize } = options;
  const start = await withFileContext(file, () => readFirstBytes(file));
  if (start !== null && hasBackupMagic(start)) {
    const { title, imported } = await loadBackup(file, options);
    return {
      ...toLoadedTree(imported, zxid(Number(title.zxid))),
      incomplete: title.incomplete,
      provenance: title,
    };
  }
  const type = start === null ? null : await withFileContext(file, () => fileTypeOf(file));
  if (type === 'text' || type === 'jsonArray') {
    const read = type === 'text' ? readBundle : readZooNavigator;
    const { imported, path, ...facts } = await withFileContext(file, async () => {
      await checkJsonLines(file);
      return read(file, checkSize);
    });
    return { ...toLoadedTree(imported, imported.latest), ...facts, exportRoot: path };
  }
  if (start === null && hasOnlyOtherFiles(file)) throw new UnusableFile(file, treeFileMessages.notDataFolder);
  return fromServerTree(await openServerTree({ place: file, logs: null, upTo: null, checkSize }));
}

/** Whether no name in a folder is that of one of ZooKeeper's data files, or of an archive that may hold some. */
function hasOnlyOtherFiles(folder: string): boolean {
  return !readdirSync(folder, { recursive: true, encoding: 'utf8' }).some(
    (name) => /(?:^|[\\/])(?:version-2$|(?:snapshot|log)\.[\da-f]+)/.test(name) || isArchiveName(name),
  );
}

export function fromServerTree(tree: ServerTree): LoadedTree {
  return { ...toLoadedTree(tree.imported, tree.zxid), incomplete: incompleteness(tree) };
}

export function toLoadedTree({ tree, beginImage, toOriginalId }: ImportedTree, lastZxid: Zxid): LoadedTree {
  return {
    tree,
    zxid: lastZxid,
    exportRoot: null,
    specified: null,
    unreadable: [],
    beginImage,
    toOriginalId,
  };
}

/** Returns null for a directory. */
async function readFirstBytes(path: string): Promise<Uint8Array | null> {
  const stats = await stat(path);
  if (stats.isDirectory()) return null;
  // Reading a pipe could block forever.
  if (!stats.isFile()) throw new MalformedInput(backupMessages.notRegularFile);
  return readRange(path, 0, 64);
}
