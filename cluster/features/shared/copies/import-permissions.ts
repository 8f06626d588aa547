/** Finds the permissions that the import of another history needs, and the versions that it cannot reach. */
import { grants, type Permission } from '#api/tree/acl.ts';
import { repeatedWritesMax } from '#base/limits.ts';
import { parentPath } from '#base/path.ts';
import { hasSameAcl, hasSameData } from '#engine/store/merge/compare-trees.ts';
import type { HistoryChange, HistoryChanges } from '#engine/store/merge/merge-history.ts';
import type { Tree } from '#engine/store/tree.ts';
import type { Znode } from '#engine/store/znode.ts';
import type { Restriction } from './restriction.ts';

/** The tree that receives the import, and the znodes that it writes. */
interface Trees {
  readonly kept: Tree;
  readonly written: Tree;
}

type Need = readonly [Znode | undefined, Permission];

/** A parent that the import creates itself is not in the kept tree, and gets a temporary entry in its ACL. */
function needsOf(path: string, { change }: HistoryChange, { kept, written }: Trees): readonly Need[] {
  const before = kept.get(path);
  const after = written.get(path);
  const parent = kept.get(parentPath(path));
  if (change === 'changedInBoth') return [];
  if (change === 'deleted')
    return [
      [parent, 'delete'],
      [before, 'read'],
    ];
  // The import is read back.
  if (before === undefined || after === undefined)
    return [
      [parent, 'create'],
      [after, 'read'],
    ];
  const needs: Need[] = [[before, 'read']];
  if (!hasSameData(before, after)) needs.push([before, 'write']);
  if (!hasSameAcl(before, after)) needs.push([before, 'admin']);
  return needs;
}

/** Names one znode for each combination of an ACL and a permission. */
export function findRestrictions(changes: HistoryChanges, trees: Trees): readonly Restriction[] {
  const found = new Map<string, Restriction>();
  for (const [path, change] of changes)
    for (const [znode, permission] of needsOf(path, change, trees)) {
      if (znode === undefined || grants(znode.acl.acl, permission, [])) continue;
      const { acl } = znode.acl;
      const key = JSON.stringify([permission, acl]);
      if (!found.has(key)) found.set(key, { path: znode.path, permission, acl });
    }
  return [...found.values()];
}

export function findLowerVersions(changes: HistoryChanges, { kept, written }: Trees): readonly string[] {
  return [...changes].flatMap(([path, { change }]) => {
    const writes = (written.get(path)?.version ?? 0) - (kept.get(path)?.version ?? 0);
    return change !== 'changedInBoth' && writes > repeatedWritesMax ? path : [];
  });
}
