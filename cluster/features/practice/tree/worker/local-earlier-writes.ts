/** Tells a merge what the log and the import records of a local ensemble know about its destination. */
import type { Outcome } from '#api/errors.ts';
import { ancestorsOf, isWithin, parentPath, rootPath } from '#base/path.ts';
import { fail, ok } from '#base/result.ts';
import { compareTrees, resolveInSubtree } from '#engine/store/merge/compare-trees.ts';
import { Tree } from '#engine/store/tree.ts';
import type { ImportRecord } from '#features/practice/backups/import-records.ts';
import type { EnsembleSource } from '#features/shared/tree-files/source.ts';
import { replayFromEarliest } from '#features/shared/tree-files/worker/replay-from-earliest.ts';
import { toReplayTarget } from '#features/shared/tree-files/worker/replay-target.ts';
import { readEnsembleTree } from '#features/shared/tree-files/worker/zookeeper-tree.ts';
import { missingSince } from '#features/shared/znodes/subtree/missing-since.ts';
import type { Destination, EarlierWrites, MergeRequest } from '#features/shared/znodes/subtree/target.ts';
import { knownVersionOf } from '#features/shared/znodes/subtree/versions.ts';
import { backupErrors } from '#i18n/messages/backup.en.ts';
import { partsOf } from '#zookeeper-files/log/record-view.ts';
import type { TxnObserver } from '#zookeeper-files/tree/server-tree.ts';
import { replayFromOldest } from './replay-from-oldest.ts';

/** These limits keep the replay to about a second. ZooKeeper's `autopurge` also keeps three snapshots by default. */
const entriesMax = 200_000;
const snapshotsMax = 3;

/** `earlierImport` is the record of the same file and destination, unless deleted znodes are to be created again. */
export async function readEarlierWrites(
  {
    live,
    earlierImport,
  }: { readonly live: EnsembleSource; readonly earlierImport: ImportRecord | undefined },
  request: MergeRequest,
  destination: Destination,
): Outcome<EarlierWrites> {
  const paths = new Set(possiblyDeleted(request, destination.tree));
  const past = paths.size === 0 ? ok(new PastZnodes(paths, destination.tree)) : await replay(live, paths);
  if (!past.ok) return past;
  const { versions, deletedAt } = past.value;
  if (earlierImport === undefined) return ok({ versions, deleted: new Set(), unread: [] });
  const { zxid, isComplete, deletedByMuster } = earlierImport;
  const deleted = [
    ...[...deletedAt].flatMap(([path, deletion]) => (deletion > zxid ? path : [])),
    ...(isComplete ? missingSince(zxid, request, destination) : []),
  ].filter((path) => !deletedByMuster.some((root) => isWithin(path, root)));
  return ok({ versions, deleted: new Set(deleted), unread: [] });
}

/** The paths to write at which an earlier znode may have existed, because an ancestor has lost a child. */
function* possiblyDeleted({ source, to }: MergeRequest, tree: Tree): Generator<string, void> {
  const hasLostChild = (path: string) => {
    const znode = tree.get(path);
    // The root does not count the creation of `/zookeeper`.
    return znode !== undefined && znode.childrenCreated + Number(path === rootPath) > znode.childCount;
  };
  const into = { tree, path: to };
  const affected = new Set(ancestorsOf(to).some(hasLostChild) ? [parentPath(to)] : []);
  for (const { below, what, after } of compareTrees(into, source)) {
    if (after === undefined) continue;
    const path = resolveInSubtree(into, below);
    const isAffected = affected.has(parentPath(path));
    if (isAffected && (what === 'added' || what === 'changed')) yield path;
    if (after.childCount > 0 && (isAffected || hasLostChild(path))) affected.add(path);
  }
}

async function replay(live: EnsembleSource, paths: ReadonlySet<string>): Outcome<PastZnodes> {
  if (live.engine !== 'raft') {
    const start = (tree: Tree) => {
      const collector = new PastZnodes(paths, tree);
      const after: TxnObserver['after'] = ({ zxid, change }) => {
        for (const part of partsOf(change)) if ('path' in part) collector.note(part.path, tree, zxid);
      };
      return { collector, observer: { after } };
    };
    const replayed = await readEnsembleTree(live, (files) => replayFromOldest(files, start, snapshotsMax));
    return replayed.ok ? ok(replayed.value.collector) : replayed;
  }
  let past = new PastZnodes(new Set(), new Tree());
  const replayed = await replayFromEarliest(toReplayTarget(live), { ...live, entriesMax }, (state) => {
    past = new PastZnodes(paths, state.tree);
    return {
      before: () => undefined,
      after(_entry, { zxid, events }) {
        for (const { kind, path } of events)
          if (kind !== 'nodeChildrenChanged') past.note(path, state.tree, zxid);
      },
    };
  });
  return replayed.ok ? ok(past) : fail(backupErrors.stateUnavailable({ problem: replayed.error }));
}

/** Follows some paths during a replay. */
class PastZnodes {
  readonly versions = new Map<string, { readonly version: number; readonly digest: string }>();
  /** The zxid of the deletion, for each path that is missing now. */
  readonly deletedAt = new Map<string, number>();
  readonly #paths: ReadonlySet<string>;
  readonly #existing = new Set<string>();

  constructor(paths: ReadonlySet<string>, tree: Tree) {
    this.#paths = paths;
    for (const path of paths) this.note(path, tree, 0);
  }

  note(path: string, tree: Tree, zxid: number): void {
    if (!this.#paths.has(path)) return;
    const znode = tree.get(path);
    if (znode === undefined) {
      if (this.#existing.delete(path)) this.deletedAt.set(path, zxid);
      return;
    }
    this.#existing.add(path);
    this.deletedAt.delete(path);
    const { version } = znode;
    if (version > 0 && version >= (this.versions.get(path)?.version ?? 0))
      this.versions.set(path, knownVersionOf(znode));
  }
}
