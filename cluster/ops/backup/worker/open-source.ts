/** Loads a job's source as a tree: the ensemble, a backup, a text export or Apache ZooKeeper data. */
import { open, stat } from 'node:fs/promises';
import type { ApiError } from '../../../api/errors.ts';
import { MalformedInput } from '../../../base/bytes.ts';
import { backupMessages } from '../../../base/i18n/messages/backup.en.ts';
import { hex, type Zxid, zxid } from '../../../base/ids.ts';
import { fail, ok, type Result } from '../../../base/result.ts';
import type { ForeignTree } from '../../../zk/apache-files/foreign-tree.ts';
import { DigestSum } from '../../../zk/digest.ts';
import type { SessionName } from '../../../zk/snapshot-file/file-format.ts';
import { beginStoreImage, type StoreImage } from '../../../zk/store-image.ts';
import type { Tree } from '../../../zk/tree.ts';
import { beginsAsBackup } from '../file-format.ts';
import type { JobSource, OwnMoment } from '../jobs.ts';
import { fileTypeOf } from './file-type.ts';
import { momentOf, notFound } from './moments.ts';
import { readBundle } from './read-bundle.ts';
import { readServerTree } from './server-tree.ts';
import { stateAt } from './state-at.ts';
import { loadBackup } from './stored-tree.ts';
import { reading } from './unusable-file.ts';
import type { ToldParts } from './zkui-lines.ts';

export interface OpenTree {
  readonly tree: Tree;
  readonly zxid: Zxid;
  /** For a subtree export, the original path of its root. Null for a complete tree. */
  readonly partOf: string | null;
  /** Null if the source specifies every field of every znode. */
  readonly told: ToldParts | null;
  /** Starts a store image, from which a snapshot file can be written. */
  readonly beginImage: () => StoreImage;
  readonly nameOf?: SessionName;
}

/** Throws `UnusableFile`. */
export async function openSource(source: JobSource): Promise<Result<OpenTree, ApiError>> {
  return source.kind === 'own' ? openOwn(source) : ok(await openFile(source.file));
}

/** Throws `UnusableFile`. */
export async function openOwn(moment: OwnMoment): Promise<Result<OpenTree, ApiError>> {
  const found = await stateAt(momentOf(moment), moment);
  if (!found.ok) return fail(notFound(found.error));
  const { state } = found.value;
  const { tree, zxid: at } = state;
  return ok({ tree, zxid: at, partOf: null, told: null, beginImage: () => beginStoreImage(state) });
}

/** Equal for trees with the same content and last zxid. */
export function identityOf({ tree, zxid: at }: OpenTree): string {
  return `${hex(at)} ${DigestSum.hex([tree.digest])}`;
}

/** Throws `UnusableFile`. */
export async function openFile(file: string): Promise<OpenTree> {
  const start = await reading(file, () => startOf(file));
  if (start !== null && beginsAsBackup(start)) {
    const { title, foreign } = await loadBackup(file);
    return opened(foreign, zxid(Number(title.zxid)));
  }
  if (start !== null && (await reading(file, () => fileTypeOf(file))) === 'text') {
    const { foreign, path, told } = await reading(file, () => readBundle(file));
    return { ...opened(foreign, foreign.latest), partOf: path, told };
  }
  const served = await readServerTree({ place: file, logs: null, upTo: null });
  return opened(served.foreign, served.zxid);
}

function opened({ tree, beginImage, nameOf }: ForeignTree, at: Zxid): OpenTree {
  return { tree, zxid: at, partOf: null, told: null, beginImage, nameOf };
}

/** Returns null for a directory. */
async function startOf(path: string): Promise<Uint8Array | null> {
  const found = await stat(path);
  if (found.isDirectory()) return null;
  // Reading a pipe could block forever.
  if (!found.isFile()) throw new MalformedInput(backupMessages.notRegularFile);
  const file = await open(path, 'r');
  try {
    const { buffer, bytesRead } = await file.read(Buffer.alloc(64), 0, 64, 0);
    return buffer.subarray(0, bytesRead);
  } finally {
    await file.close();
  }
}
