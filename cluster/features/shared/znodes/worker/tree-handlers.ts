/** Answers the commands that read znodes from a tree in memory. ACLs do not apply, as for anyone who has the files. */

import type { Outcome } from '#api/errors.ts';
import type { ZnodeLifetime } from '#api/tree/tree-listing.ts';
import type { SearchRequest } from '#api/tree/tree-operations.ts';
import { hex } from '#base/ids.ts';
import { childPathOf } from '#base/path.ts';
import { fail, ok } from '#base/result.ts';
import type { Handlers } from '#control/console-server/handlers.ts';
import { ttlOf } from '#engine/store/owner.ts';
import type { Znode } from '#engine/store/znode.ts';
import type { LoadedTree } from '#features/shared/tree-files/worker/load-tree.ts';
import { ApplicationFinder } from '#features/shared/znodes/applications/application-finder.ts';
import { ChildrenPages, type ChildrenSource } from '#features/shared/znodes/client/children-pages.ts';
import { encodeBytes, statView } from '#features/shared/znodes/client/znode-convert.ts';
import { patternError } from '#features/shared/znodes/matcher.ts';
import { searchTree } from '#features/shared/znodes/subtree/search.ts';
import type { Reporter } from '#features/shared/znodes/tree-tasks.ts';
import { copiesErrors } from '#i18n/messages/copies.en.ts';
import { kindOf, originalStat, searchReader } from './owner-target.ts';

export const lifetimeOf = (znode: Znode): ZnodeLifetime => ({
  kind: kindOf(znode),
  ttlMs: ttlOf(znode.owner),
  owner: null,
});

export function loadedTreeHandlers(loaded: LoadedTree, pages = new ChildrenPages()) {
  const { tree, zxid } = loaded;
  const stat = (znode: Znode) => originalStat(loaded, znode);
  const read = async <Value>(path: string, describe: (znode: Znode) => Outcome<Value>): Outcome<Value> => {
    const znode = tree.get(path);
    return znode === undefined ? fail(copiesErrors.noZnode({ path, zxid: hex(zxid) })) : describe(znode);
  };
  const withStat = <Fields>(path: string, fields: (znode: Znode) => Fields) =>
    read(path, async (znode) => ok({ path, stat: statView(stat(znode)), ...fields(znode) }));
  const lifetimeAt = (path: string) => {
    const znode = tree.get(path);
    return znode === undefined ? null : lifetimeOf(znode);
  };
  const childrenOf = (parent: Znode): ChildrenSource<never> => ({
    async exists(path) {
      const znode = tree.get(path);
      return { ...ok(znode === undefined ? null : stat(znode)), zxid };
    },
    getData: async (path) => ({ ...ok({ data: tree.get(path)?.data ?? new Uint8Array() }), zxid }),
    getChildrenWithStat: async () => ({ ...ok({ names: parent.childNames(), stat: stat(parent) }), zxid }),
  });
  const applications = new ApplicationFinder({
    childCount: (path) => read(path, async (znode) => ok(stat(znode).numChildren)),
    children: (path) => read(path, async (znode) => ok(znode.childNames())),
    data: (path) => read(path, async ({ data }) => ok(data ?? new Uint8Array())),
  });
  return {
    'znode.get': ({ path }) =>
      withStat(path, ({ data }) => ({ data: encodeBytes(data ?? new Uint8Array()) })),
    'znode.stat': ({ path }) => withStat(path, () => ({})),
    'znode.acl': ({ path }) => withStat(path, ({ acl }) => ({ acl: [...acl.acl] })),
    'znode.acls': async ({ paths }) => ok(paths.map((path) => tree.get(path)?.acl.acl.slice() ?? null)),
    'znode.children': (input) => read(input.path, (znode) => pages.page(childrenOf(znode), input)),
    'tree.table': (input) => read(input.path, (znode) => pages.table(childrenOf(znode), input)),
    'tree.applications': ({ path }) => applications.find(path),
    'tree.natures': async ({ paths }) => ok(paths.map(lifetimeAt)),
    'tree.children': async (input) => {
      const listing = await read(input.path, (znode) => pages.listing(childrenOf(znode), input));
      if (!listing.ok) return listing;
      const children = listing.value.children.map((child) => ({
        ...child,
        nature: lifetimeAt(childPathOf(input.path, child.name)),
      }));
      return ok({ ...listing.value, children });
    },
  } satisfies Handlers;
}

export async function searchLoadedTree(
  loaded: LoadedTree,
  query: SearchRequest,
  reporter: Reporter,
): ReturnType<typeof searchTree> {
  const invalid = patternError(query);
  return invalid === null ? searchTree(searchReader(loaded), query, reporter) : fail(invalid);
}
