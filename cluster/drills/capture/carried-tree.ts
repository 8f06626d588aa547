/** Selects the parts of an exported tree that go into a drill file. */
import type { DrillDraft } from '#api/drills/saved-drills.ts';
import { absolutePath, isWithin, parentPath, relativePath, rootPath, systemPath } from '#base/path.ts';
import { type Export, type ExportedZnode, writeExport } from '../drill-tree.ts';
import type { TreeHarm } from './failure-record.ts';

/** The rest of a drill file needs less than the difference to its limit. */
export const treeCharactersMax = 500_000;
const subtreesListedMax = 100;
/** The root of the built-in workload has a child of this name. */
const workloadMarker = 'run-by';

/** `isProtected`: a client without a login cannot read it. */
export type SourceZnode = ExportedZnode & { readonly isProtected: boolean };

/** With absolute paths, and without the servers' own znodes. */
export function listZnodes({ root, znodes }: Export): readonly SourceZnode[] {
  const hidden = new Set<string>();
  return znodes.flatMap((znode) => {
    const path = absolutePath(znode.path, root);
    const isReadable = znode.acl?.some((entry) => /^world:anyone:.*r/.test(entry)) ?? true;
    if (!isReadable || (path !== rootPath && hidden.has(parentPath(path)))) hidden.add(path);
    return path === rootPath || isWithin(path, systemPath)
      ? []
      : { ...znode, path, isProtected: hidden.has(path) };
  });
}

export function withoutSecrets({ acl: _acl, ...znode }: SourceZnode): SourceZnode {
  const { text: _text, base64: _base64, ...empty } = znode;
  return znode.isProtected ? empty : znode;
}

export function exportOf(root: string, znodes: readonly SourceZnode[]): string {
  const own = znodes.filter(({ path }) => isWithin(path, root));
  return writeExport({
    root,
    znodes: own.map(({ isProtected: _isProtected, ...znode }) => ({
      ...znode,
      path: relativePath(znode.path, root),
    })),
  });
}

/** Proposes the subtrees that the failure has harmed, and then the smallest ones that fit. */
export function listSubtrees(
  znodes: readonly SourceZnode[],
  harm: readonly TreeHarm[],
): DrillDraft['subtrees'] {
  const groups = new Map<string, SourceZnode[]>();
  for (const znode of znodes) {
    const top = `/${znode.path.split('/', 2)[1]}`;
    const group = groups.get(top) ?? [];
    groups.set(top, group);
    group.push(znode);
  }
  const all = [...groups]
    .filter(([path, own]) => !own.some((znode) => znode.path === `${path}/${workloadMarker}`))
    .map(([path, own]) => ({
      path,
      znodes: own.length,
      protectedZnodes: own.filter(({ isProtected }) => isProtected).length,
      // YAML indents each line.
      characters: exportOf(path, own).length + 4 * own.length,
      isRequired: harm.some(({ root }) => isWithin(root, path)),
    }))
    .sort((a, b) => Number(b.isRequired) - Number(a.isRequired) || a.characters - b.characters)
    .slice(0, subtreesListedMax);
  let total = 0;
  return all
    .map((subtree) => {
      total += subtree.characters;
      return { ...subtree, isProposed: total <= treeCharactersMax };
    })
    .sort((a, b) => (a.path < b.path ? -1 : 1));
}

/** What has happened to a subtree between two moments. Beside deletions, other values are a client's ordinary work. */
export function findHarm(
  root: string,
  before: readonly SourceZnode[],
  after: readonly SourceZnode[],
): Pick<TreeHarm, 'deleted' | 'overwritten'> {
  const remaining = new Map(after.map((znode) => [znode.path, znode]));
  const own = before.filter(({ path }) => isWithin(path, root));
  const missing = new Set(own.flatMap(({ path }) => (remaining.has(path) ? [] : path)));
  const deleted = [...missing].filter((path) => !missing.has(parentPath(path)));
  const overwritten = own.flatMap(({ path, text, base64 }) => {
    const now = remaining.get(path);
    return now === undefined || (now.text === text && now.base64 === base64) ? [] : now;
  });
  return { deleted, overwritten: deleted.length > 0 ? [] : overwritten };
}
