/**
 * Recognizes a cluster by its tree, because ZooKeeper has no cluster id. Two clusters do not create the same znode in
 * the same transaction and millisecond. Only the root and its children are used, since they outlast their descendants.
 */
import type { Outcome } from '#api/errors.ts';
import type { ClusterMatch } from '#api/tree/write-impact.ts';
import { childPathOf, rootPath } from '#base/path.ts';
import { ok } from '#base/result.ts';
import type { Stat } from '#engine/store/records.ts';
import type { KnownZnode, UndoHeader } from '#features/shared/znodes/undo/files/undo-format.ts';
import { readStats } from './batch-reads.ts';
import { batchesOf } from './batches.ts';
import type { TreeTarget } from './target.ts';

/** The children of a wider root are not listed, because every write would cause that load. */
const childrenListedMax = 1_000;
const childrenReadMax = 32;
const znodesSavedMax = 8;
const statsPerBatch = 256;

type Identity = Pick<UndoHeader, 'zxid' | 'knownZnodes'>;
/** A missing znode has null, and a znode that an ACL hides has no entry. */
type Stats = ReadonlyMap<string, Stat | null>;

/** Returns the oldest znodes that it reads, which are the most likely to stay. `written` is the path of the write. */
export async function readKnownZnodes(target: TreeTarget, written: string): Outcome<KnownZnode[]> {
  const names = await target.request<readonly string[]>(rootPath, async (client) => {
    const root = await client.exists(rootPath);
    if (!root.ok) return root;
    return root.value === null || root.value.numChildren > childrenListedMax
      ? ok([])
      : client.getChildren(rootPath);
  });
  if (!names.ok && names.error.code !== 'noAuth') return names;
  const children = (names.ok ? names.value.slice(0, childrenReadMax) : []).map((name) =>
    childPathOf(rootPath, name),
  );
  const stats = await statsOf(target, [written.split('/', 2).join('/'), ...children]);
  if (!stats.ok) return stats;
  // The znodes that a server creates itself have the zxid 0 in every cluster.
  const known = [...stats.value].flatMap(([path, stat]) =>
    stat === null || stat.czxid === 0 ? [] : { path, czxid: stat.czxid, ctimeMs: stat.ctimeMs },
  );
  return ok(known.sort((a, b) => a.czxid - b.czxid).slice(0, znodesSavedMax));
}

/** Returns a function that tells for each of `identities` whether it is that of the target's cluster. */
export async function recognizeCluster(
  target: TreeTarget,
  identities: readonly Identity[],
): Outcome<(identity: Identity) => ClusterMatch> {
  const zxid = await target.sync(rootPath);
  if (!zxid.ok) return zxid;
  const stats = await statsOf(
    target,
    identities.flatMap(({ knownZnodes }) => knownZnodes.map(({ path }) => path)),
  );
  if (!stats.ok) return stats;
  return ok((identity) => (zxid.value < identity.zxid ? 'other' : compareZnodes(identity, stats.value)));
}

function compareZnodes({ zxid, knownZnodes }: Identity, stats: Stats): ClusterMatch {
  const isUnchanged = ({ path, czxid, ctimeMs }: KnownZnode) =>
    stats.get(path)?.czxid === czxid && stats.get(path)?.ctimeMs === ctimeMs;
  if (knownZnodes.some(isUnchanged)) return 'same';
  // In the same cluster, only a later transaction can have deleted or replaced a known znode.
  const isContradicted = ({ path }: KnownZnode) => {
    const stat = stats.get(path);
    const changedAt = stat === null ? stats.get(rootPath)?.pzxid : stat?.czxid;
    return changedAt !== undefined && changedAt <= zxid;
  };
  return knownZnodes.some(isContradicted) ? 'other' : 'unknown';
}

/** The result also has the root. */
async function statsOf({ request }: TreeTarget, paths: readonly string[]): Outcome<Stats> {
  const stats = new Map<string, Stat | null>();
  for (const batch of batchesOf(new Set([rootPath, ...paths]), {
    count: statsPerBatch,
    bytesOf: (path) => path.length,
  })) {
    const read = await request(rootPath, (client) => readStats(client, batch));
    if (!read.ok) return read;
    for (const [index, path] of batch.entries()) {
      const stat = read.value[index];
      if (typeof stat === 'object') stats.set(path, stat);
    }
  }
  return ok(stats);
}
