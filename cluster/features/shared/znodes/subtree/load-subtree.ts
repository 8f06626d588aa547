/** Reads a subtree into memory, in the form that the merge planner takes. */

import type { ApiError, Outcome } from '#api/errors.ts';
import { sessionId, zxid } from '#base/ids.ts';
import { absolutePath, ancestorsOf, childPathOf, parentPath, relativePath, rootPath } from '#base/path.ts';
import { fail, ok } from '#base/result.ts';
import { catchFileErrors } from '#control/jobs/unusable-file.ts';
import { openAcl } from '#engine/store/acl.ts';
import { hasSameData, type SubtreeRef } from '#engine/store/merge/compare-trees.ts';
import { noOwner } from '#engine/store/owner.ts';
import type { Stat } from '#engine/store/records.ts';
import { Tree } from '#engine/store/tree.ts';
import type { Znode } from '#engine/store/znode.ts';
import { initialFields } from '#engine/store/znode-fields.ts';
import { type LoadedTree, openFile } from '#features/shared/tree-files/worker/load-tree.ts';
import { noZnode } from '#features/shared/znodes/client/znode-failures.ts';
import type { Reporter } from '#features/shared/znodes/tree-tasks.ts';
import { remoteTreeErrors } from '#i18n/messages/remote-tree.en.ts';
import { crawl } from './crawl.ts';
import { exceedsLoadLimits, fileTooLarge, tooLarge, unreadableRoot } from './errors.ts';
import type { VisitedZnode, WalkOptions } from './target.ts';
import { syncServer, type TreeAccess } from './tree-access.ts';
import { childrenCreated } from './znode-facts.ts';

/** The root of the subtree is `/`, as in an export file. */
export type SourceTree = Pick<LoadedTree, 'tree' | 'exportRoot' | 'specified' | 'unreadable'>;

export interface DestinationTree {
  /**
   * Has the subtree at its own path. Ancestors and unreadable znodes have no data. A long value that differs from
   * the source has only its length, so that the memory use does not double.
   */
  readonly tree: Tree;
  readonly unreadable: readonly string[];
}

/** What a destination is compared with. */
type Counterpart = SubtreeRef & Pick<LoadedTree, 'changes'>;

/** Shorter values are always held, because the planner recognizes its placeholder by the content. */
export const omittedBytesMin = 33;
/** The planner only needs to know that a znode is ephemeral. */
const anySession = sessionId(1);
const defaultFields = initialFields({ zxid: zxid(0), timeMs: 0 }, noOwner);

export async function loadSource(access: TreeAccess, root: string, reporter: Reporter): Outcome<SourceTree> {
  const tree = new Tree();
  const unreadable: string[] = [];
  const loaded = await load(access, { root, tree, reporter }, (znode) => {
    const path = relativePath(znode.path, root);
    if (znode.isReadable || isEphemeral(znode.stat)) insertZnode(tree, { ...znode, path });
    else unreadable.push(path);
  });
  if (!loaded.ok) return loaded;
  if (tree.count === 0) return fail(unreadable.length === 0 ? noZnode(root) : unreadableRoot(root));
  return ok({ tree, exportRoot: root, specified: null, unreadable });
}

/** Stops reading at the limits, so that a larger file cannot exhaust the memory. */
export function loadFile(file: string): Outcome<LoadedTree> {
  return catchFileErrors(async () => {
    try {
      return ok(await openFile(file, { checkSize, hasApacheLimits: true }));
    } catch (failure) {
      if (failure instanceof LimitExceeded) return fail(fileTooLarge(file));
      throw failure;
    }
  });
}

class LimitExceeded extends Error {}

function checkSize(tree: Tree): void {
  if (exceedsLoadLimits(tree)) throw new LimitExceeded();
}

export async function loadDestination(
  access: TreeAccess,
  root: string,
  { source, ...reporter }: Reporter & { readonly source?: Counterpart },
): Outcome<DestinationTree> {
  const tree = new Tree({ sharesDataWith: source?.tree });
  const unreadable: string[] = [];
  for (const path of ancestorsOf(root)) {
    const stat = await access.request(path, (client) => client.exists(path));
    if (!stat.ok && stat.error.code !== 'noAuth') return stat;
    if (stat.ok && stat.value === null)
      return path === rootPath ? fail(chrootMissing(access)) : ok({ tree, unreadable });
    const header = await access.request(path, (client) => client.getAcl(path));
    if (!header.ok && header.error.code !== 'noAuth' && header.error.code !== 'noNode') return header;
    insertZnode(tree, { path, stat: stat.ok ? stat.value : null, acl: header.ok ? header.value.acl : null });
  }
  const inSource = (path: string) => absolutePath(relativePath(path, root), source?.path ?? rootPath);
  const isImplied = (path: string) => source?.specified?.get(inSource(path)) === 'place';
  // Of the children of an implied parent, only those that the file names are read.
  const isNamed = (path: string) =>
    !isImplied(parentPath(path)) || source?.tree.get(inSource(path)) !== undefined;
  const isNeeded = source?.specified ? isNamed : source && neededFor(source);
  const starts = [root];
  for (const start of starts) {
    const loaded = await load(access, { root: start, tree, reporter, isNeeded }, (znode) => {
      const { path } = znode;
      if (!znode.isReadable && isImplied(path)) {
        // A znode can be readable although its parent is not.
        insertZnode(tree, { ...znode, acl: znode.acl ?? [] });
        for (const name of source?.tree.get(inSource(path))?.childNames() ?? [])
          starts.push(childPathOf(path, name));
        return;
      }
      if (source === undefined) insertZnode(tree, znode);
      else insertCompared(tree, znode, { source, path: inSource(path) });
      if (!znode.isReadable) unreadable.push(path);
    });
    if (!loaded.ok) return loaded;
  }
  return ok({ tree, unreadable });
}

/** The changes of another history concern few znodes of a tree that may be too large to load. */
function neededFor({ tree, changes }: Counterpart): WalkOptions['isNeeded'] {
  if (changes === undefined) return undefined;
  const paths = new Set([...changes.keys()].flatMap((path) => [...ancestorsOf(path), path]));
  return (path) =>
    paths.has(path) || tree.get(path) !== undefined || changes.get(parentPath(path))?.change === 'deleted';
}

async function load(
  access: TreeAccess,
  {
    root,
    tree,
    reporter,
    isNeeded,
  }: Pick<WalkOptions, 'isNeeded'> & {
    readonly root: string;
    readonly tree: Tree;
    readonly reporter: Reporter;
  },
  add: (znode: VisitedZnode) => void,
): Outcome<null> {
  const synced = await syncServer(access, root);
  if (!synced.ok) return synced;
  let visited = 0;
  const visit = (znode: VisitedZnode) => {
    add(znode);
    visited += 1;
    return exceedsLoadLimits({ count: visited, dataBytes: tree.dataBytes }) ? tooLarge(root) : undefined;
  };
  return crawl(access, { ...reporter, from: root, includeData: true, isNeeded, visit });
}

/** `path` is the path of the znode's counterpart in the source. */
function insertCompared(
  tree: Tree,
  znode: VisitedZnode,
  { source, path }: { readonly source: Counterpart; readonly path: string },
): void {
  // If a file does not specify a value, the source later receives the current one.
  if (!znode.isReadable || znode.data === null || source.specified?.get(path) === 'place') {
    insertZnode(tree, znode);
    return;
  }
  const { data } = znode;
  const original = source.tree.get(path);
  const isSame = original !== undefined && hasSameData({ data, dataLength: data.length }, original);
  const isHeld = !isSame && data.length < omittedBytesMin;
  const inserted = insertZnode(tree, isHeld ? znode : { ...znode, data: null });
  if (inserted === null || isHeld) return;
  if (isSame) tree.shareData(inserted, original);
  else tree.omitData(inserted, data.length);
}

/** The parent must be in the tree. A hidden ACL counts as open. */
export function insertZnode(
  tree: Tree,
  znode: Pick<VisitedZnode, 'path' | 'stat' | 'acl'> & { readonly data?: Uint8Array | null | undefined },
): Znode | null {
  const { path, stat } = znode;
  const fields =
    stat === null
      ? defaultFields
      : {
          ...defaultFields,
          owner: isEphemeral(stat) ? anySession : noOwner,
          czxid: stat.czxid,
          mzxid: stat.mzxid,
          pzxid: stat.pzxid,
          version: stat.version,
          aversion: stat.aversion,
          childrenCreated: childrenCreated(stat),
        };
  return tree.load({
    path,
    data: znode.data ?? null,
    acl: tree.internAcl(znode.acl ?? openAcl),
    fields,
  });
}

function isEphemeral(stat: Stat | null): boolean {
  return stat !== null && stat.ephemeralOwner !== 0;
}

function chrootMissing({ chroot }: TreeAccess): ApiError {
  return remoteTreeErrors.chrootMissing({ chroot }, {});
}
