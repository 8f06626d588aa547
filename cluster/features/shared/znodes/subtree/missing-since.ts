/** Finds the znodes that a completed import had left in place, and that are missing when it is repeated. */
import { absolutePath, ancestorsOf, isWithin, relativePath } from '#base/path.ts';
import { compareTrees, resolveInSubtree } from '#engine/store/merge/compare-trees.ts';
import { isSession } from '#engine/store/owner.ts';
import type { Tree } from '#engine/store/tree.ts';
import { type Destination, type MergeRequest, maskedPaths } from './target.ts';

/** `zxid` precedes the earlier import. The import of another history may have left any znode out. */
export function* missingSince(
  zxid: number,
  { source, to, existing }: MergeRequest,
  { tree, unreadable }: Destination,
): Generator<string, void> {
  if (existing === 'unchanged') return;
  const notImported = [
    ...unreadable,
    ...maskedPaths(source, to),
    ...source.unreadable
      .filter((path) => isWithin(path, source.path))
      .map((path) => absolutePath(relativePath(path, source.path), to)),
  ];
  const into = { tree, path: to };
  for (const { below, what } of compareTrees(into, source)) {
    if (what !== 'added') continue;
    const path = resolveInSubtree(into, below);
    if (!notImported.some((root) => isWithin(path, root)) && mayBeDeletedAfter(zxid, path, tree)) yield path;
  }
}

/** A deletion changes the `pzxid` of the parent. Without that change, a recovery has lost the missing znode. */
export function mayBeDeletedAfter(zxid: number, path: string, tree: Tree): boolean {
  const nearest = ancestorsOf(path)
    .flatMap((ancestor) => tree.get(ancestor) ?? [])
    .at(-1);
  return nearest !== undefined && nearest.pzxid > zxid && !isSession(nearest.owner);
}
