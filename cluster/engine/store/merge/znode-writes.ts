/** Builds the client writes that copy a znode, as far as the protocol allows. */
import { repeatedWritesMax } from '#base/limits.ts';
import { encodeUtf8 } from '#base/utf8.ts';
import { openAcl } from '../acl.ts';
import { containerOwner, type Owner, ttlOf } from '../owner.ts';
import type { Acl, CreateMode } from '../records.ts';
import type { TreeWrite } from '../requests.ts';
import type { Znode } from '../znode.ts';
import { hasSameAcl, hasSameData } from './compare-trees.ts';

const noData = new Uint8Array(0);

/** The data of a new znode whose value needs a `setData` request of its own. The next merge recognizes it. */
export const placeholderData = encodeUtf8('muster: this copy is incomplete');

export function isPlaceholder(znode: Znode): boolean {
  return hasSameData(znode, { data: placeholderData, dataLength: placeholderData.length });
}

export function planCreate(path: string, znode: Znode): readonly TreeWrite[] {
  const { data, acl: shared, owner, version, aversion } = znode;
  const { acl } = shared;
  const mode = modeOf(owner);
  const wantsStat = typeof mode === 'object' || mode === 'container';
  // Write once even above the limit: a setData packet can hold more data than a create.
  const count = version > 0 ? Math.max(1, repeatCount(version)) : 0;
  return [
    { kind: 'create', wantsStat, path, data: count === 0 ? data : noData, acl, mode },
    ...dataWrites({ path, data, version: 0 }, count),
    ...aclWrites({ path, acl, version: 0 }, repeatCount(aversion)),
  ];
}

export function emptyCreate(path: string, acl = openAcl): TreeWrite {
  return { kind: 'create', wantsStat: false, path, data: noData, acl, mode: 'persistent' };
}

/** Version-checked writes that give `before` the data and ACL of `after`. The create mode is unchanged. */
export function planUpdate(
  path: string,
  { before, after }: { readonly before: Znode; readonly after: Znode },
): readonly TreeWrite[] {
  const sameData = hasSameData(before, after);
  const sameAcl = hasSameAcl(before, after);
  const { data, acl } = after;
  return [
    ...dataWrites(
      { path, data, version: before.version },
      sameData ? 0 : Math.max(1, repeatCount(after.version - before.version)),
    ),
    ...aclWrites(
      { path, acl: acl.acl, version: before.aversion },
      sameAcl ? 0 : Math.max(1, repeatCount(after.aversion - before.aversion)),
    ),
  ];
}

/** Writes that set `data` and raise the data version from `from` to `to`. There are none if that needs too many. */
export function planVersion(
  path: string,
  { data, from, to }: { readonly data: Uint8Array | null; readonly from: number; readonly to: number },
): readonly TreeWrite[] {
  return [...dataWrites({ path, data, version: from }, repeatCount(to - from))];
}

/** Only the last write carries the data; the others advance the version from `version`. */
function* dataWrites(
  {
    path,
    data,
    version,
  }: { readonly path: string; readonly data: Uint8Array | null; readonly version: number },
  count: number,
): Generator<TreeWrite, void> {
  for (let step = 1; step <= count; step += 1)
    yield { kind: 'setData', path, data: step === count ? data : noData, version: version + step - 1 };
}

function* aclWrites(
  { path, acl, version }: { readonly path: string; readonly acl: readonly Acl[]; readonly version: number },
  count: number,
): Generator<TreeWrite, void> {
  for (let step = 1; step <= count; step += 1)
    yield { kind: 'setAcl', path, acl, version: version + step - 1 };
}

function repeatCount(versions: number): number {
  return versions > repeatedWritesMax ? 0 : Math.max(0, versions);
}

function modeOf(owner: Owner): CreateMode {
  const ttlMs = ttlOf(owner);
  if (ttlMs !== null) return { ttlMs, isSequential: false };
  return owner === containerOwner ? 'container' : 'persistent';
}
