/** The writes that make one znode what another one is, as far as the protocol lets. */
import { openAcl } from '../acl.ts';
import { containerOwner, type Owner, ttlOf } from '../owner.ts';
import type { Acl, CreateMode } from '../records.ts';
import type { TreeWrite } from '../requests.ts';
import type { Znode } from '../znode.ts';
import { hasSameData } from './compare-trees.ts';

/**
 * A client that knows a znode by its version must not take other content for that one. So a version is brought up
 * to what it was, by writing again; one that would take more writes than this stays lower.
 */
const repeatedWritesMax = 1_000;
const noData = new Uint8Array(0);

/** A znode like this one, of which nothing is there. */
export function creation(path: string, znode: Znode): readonly TreeWrite[] {
  const { data, acl: shared, owner, version, aversion } = znode;
  const { acl } = shared;
  const mode = modeOf(owner);
  const wantsStat = typeof mode === 'object' || mode === 'container';
  // Also one of too many versions is written once more: `set` has room for more data than `create`.
  const count = version > 0 ? Math.max(1, repeats(version)) : 0;
  return [
    { kind: 'create', wantsStat, path, data: count === 0 ? data : noData, acl, mode },
    ...dataWrites({ path, data, version: 0 }, count),
    ...aclWrites({ path, acl, version: 0 }, repeats(aversion)),
  ];
}

export function plainCreation(path: string): TreeWrite {
  return { kind: 'create', wantsStat: false, path, data: noData, acl: openAcl, mode: 'persistent' };
}

/** What makes `before` say the same as `after`, if it is still as it was. What kind of znode it is stays. */
export function correction(
  path: string,
  { before, after }: { readonly before: Znode; readonly after: Znode },
): readonly TreeWrite[] {
  const hasData = hasSameData(before, after);
  const hasAcl = before.acl.key === after.acl.key;
  const { data, acl } = after;
  return [
    ...dataWrites(
      { path, data, version: before.version },
      hasData ? 0 : Math.max(1, repeats(after.version - before.version)),
    ),
    ...aclWrites(
      { path, acl: acl.acl, version: before.aversion },
      hasAcl ? 0 : Math.max(1, repeats(after.aversion - before.aversion)),
    ),
  ];
}

/** The last one says what is meant; those before it only count. `version` is the one there is before them. */
function* dataWrites(
  {
    path,
    data,
    version,
  }: { readonly path: string; readonly data: Uint8Array | null; readonly version: number },
  count: number,
): Generator<TreeWrite, void> {
  for (let at = 1; at <= count; at += 1)
    yield { kind: 'setData', path, data: at === count ? data : noData, version: version + at - 1 };
}

function* aclWrites(
  { path, acl, version }: { readonly path: string; readonly acl: readonly Acl[]; readonly version: number },
  count: number,
): Generator<TreeWrite, void> {
  for (let at = 1; at <= count; at += 1) yield { kind: 'setAcl', path, acl, version: version + at - 1 };
}

function repeats(versions: number): number {
  return versions > repeatedWritesMax ? 0 : Math.max(0, versions);
}

function modeOf(owner: Owner): CreateMode {
  const ttlMs = ttlOf(owner);
  if (ttlMs !== null) return { ttlMs, isSequential: false };
  return owner === containerOwner ? 'container' : 'persistent';
}
