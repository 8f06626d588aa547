/** Tests whether one tree can be an earlier state of another, when no log connects the two. */
import { childPathOf, rootPath } from '../../../../base/path.ts';
import { compareTrees } from '../../../../engine/store/merge/compare-trees.ts';
import type { Tree } from '../../../../engine/store/tree.ts';
import type { Znode } from '../../../../engine/store/znode.ts';

interface EarlierTree {
  readonly tree: Tree;
  readonly zxid: number;
  /** False if it lacks some transactions before `zxid`. */
  readonly isComplete: boolean;
}

/** Versions and counters only increase, and a znode changes only together with the zxids in its Stat. */
export function canPrecede({ tree, zxid, isComplete }: EarlierTree, later: Tree): boolean {
  for (const { what, before, after } of compareTrees(
    { tree, path: rootPath },
    { tree: later, path: rootPath },
  )) {
    if (what === 'skipped') continue;
    if (after === undefined) {
      const parent = before && later.parentOf(before.path);
      const deletedAfter = isComplete ? zxid : (before?.czxid ?? 0);
      if (parent !== undefined && parent.pzxid <= deletedAfter) return false;
    } else if (before?.czxid === after.czxid) {
      if (!canBecome(before, after, { zxid, later })) return false;
    } else if (after.czxid <= (isComplete ? zxid : (before?.czxid ?? -1))) return false;
  }
  return true;
}

function canBecome(
  before: Znode,
  after: Znode,
  { zxid, later }: { readonly zxid: number; readonly later: Tree },
): boolean {
  const { path } = after;
  const created = after
    .childNames()
    .filter((name) => (later.get(childPathOf(path, name))?.czxid ?? 0) > zxid);
  const hasLaterData =
    after.mzxid === before.mzxid
      ? after.mtimeMs === before.mtimeMs
      : after.mzxid > before.mzxid && after.version > before.version;
  return (
    hasLaterData &&
    after.ctimeMs === before.ctimeMs &&
    after.aversion >= before.aversion &&
    after.childrenCreated >= before.childrenCreated + created.length
  );
}
