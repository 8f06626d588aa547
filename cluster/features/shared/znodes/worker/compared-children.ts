/** Lists the children that a znode has at either of two moments, and how each differs between them. */
import type { Outcome } from '#api/errors.ts';
import type { ChildrenListing, ListingRequest, ZnodeDifference } from '#api/tree/tree-listing.ts';
import { hex } from '#base/ids.ts';
import { childPathOf } from '#base/path.ts';
import { fail, ok } from '#base/result.ts';
import { hasSameAcl, hasSameData } from '#engine/store/merge/compare-trees.ts';
import type { Tree } from '#engine/store/tree.ts';
import type { Znode } from '#engine/store/znode.ts';
import type { LoadedTree } from '#features/shared/tree-files/worker/load-tree.ts';
import type { ChildrenPages } from '#features/shared/znodes/client/children-pages.ts';
import { copiesErrors } from '#i18n/messages/copies.en.ts';
import { originalStat } from './owner-target.ts';
import { lifetimeOf } from './tree-handlers.ts';

/** `pages` must have been used only with the same `other` moment. */
export async function listComparedChildren(
  {
    shown,
    other,
    pages,
  }: { readonly shown: LoadedTree; readonly other: LoadedTree; readonly pages: ChildrenPages },
  request: ListingRequest,
): Outcome<ChildrenListing> {
  const { zxid } = shown;
  const find = (path: string) => {
    for (const loaded of [shown, other]) {
      const znode = loaded.tree.get(path);
      if (znode !== undefined) return { znode, stat: originalStat(loaded, znode) };
    }
    return null;
  };
  const parent = find(request.path);
  if (parent === null) return fail(copiesErrors.noZnode({ path: request.path, zxid: hex(zxid) }));
  const names = () => [shown, other].flatMap(({ tree }) => tree.get(request.path)?.childNames() ?? []);
  const listing = await pages.listing<never>(
    {
      exists: async (path) => ({ ...ok(find(path)?.stat ?? null), zxid }),
      getData: async (path) => ({ ...ok({ data: find(path)?.znode.data ?? new Uint8Array() }), zxid }),
      getChildrenWithStat: async () => ({ ...ok({ names: [...new Set(names())], stat: parent.stat }), zxid }),
    },
    request,
  );
  if (!listing.ok) return listing;
  const [earlier, later] = shown.zxid <= other.zxid ? [shown.tree, other.tree] : [other.tree, shown.tree];
  const children = listing.value.children.map((child) => {
    const path = childPathOf(request.path, child.name);
    const difference: ZnodeDifference = {
      kind: compare(earlier.get(path), later.get(path)),
      isAbsent: shown.tree.get(path) === undefined,
      isBelow: differsBelow(earlier, later, path),
    };
    const znode = find(path)?.znode;
    return { ...child, nature: znode === undefined ? null : lifetimeOf(znode), difference };
  });
  return ok({ ...listing.value, children });
}

/** A znode that was written again with the same value, or deleted and created again, has changed too. */
function compare(before: Znode | undefined, after: Znode | undefined): ZnodeDifference['kind'] {
  if (before === undefined || after === undefined) return before === undefined ? 'created' : 'deleted';
  const hasSameStat =
    before.czxid === after.czxid && before.mzxid === after.mzxid && before.aversion === after.aversion;
  return hasSameStat && hasSameAcl(before, after) && hasSameData(before, after) ? null : 'changed';
}

function differsBelow(earlier: Tree, later: Tree, root: string): boolean {
  if ((earlier.get(root)?.znodesBelow ?? 0) !== (later.get(root)?.znodesBelow ?? 0)) return true;
  const parents = [root];
  for (const parent of parents)
    for (const name of earlier.get(parent)?.childNames() ?? []) {
      const path = childPathOf(parent, name);
      const before = earlier.get(path);
      if (compare(before, later.get(path)) !== null) return true;
      if (before?.childCount) parents.push(path);
    }
  return false;
}
