/** Exports the znodes that another history created or changed, in the format of `muster import`. */
import { existsSync } from 'node:fs';
import { format, parse } from 'node:path';
import type { ExportedHistory } from '../../../../api/data-copies.ts';
import { zxid } from '../../../../base/ids.ts';
import { ancestorsOf, rootPath } from '../../../../base/path.ts';
import { copyOf } from '../../../../engine/store/apache-files/imported-tree.ts';
import { compareTrees, hasSameAcl } from '../../../../engine/store/merge/compare-trees.ts';
import { isSession } from '../../../../engine/store/owner.ts';
import { Tree } from '../../../../engine/store/tree.ts';
import type { Znode } from '../../../../engine/store/znode.ts';
import { copiesErrors } from '../../../../i18n/messages/copies.en.ts';
import { Refusal } from '../../../tree-files/worker/unusable-file.ts';
import { writeBundle } from '../../../tree-files/worker/write-bundle.ts';
import type { Comparison } from './compare-copies.ts';
import { rebuildTree } from './rebuild-tree.ts';
import { branchOf } from './relate-histories.ts';
import { historyLetter } from './select-state.ts';

/** With several other histories, the name of each file gets the letter of its history. Throws `Refusal`. */
export async function exportBranches(comparison: Comparison, path: string): Promise<ExportedHistory[]> {
  const { scan, histories, main, view } = comparison;
  if (view.plan === null) throw new Refusal(copiesErrors.survivorRequired());
  const others = histories.filter((other) => other !== main && other.relation?.kind !== 'altered');
  if (others.length === 0) throw new Refusal(copiesErrors.oneHistory());
  const exported: ExportedHistory[] = [];
  for (const other of others) {
    const history = historyLetter(histories.indexOf(other));
    const { dir, name, ext } = parse(path);
    const file = others.length === 1 ? path : format({ dir, name: `${name}-${history}`, ext });
    if (existsSync(file)) throw new Refusal(copiesErrors.outputExists({ path: file }));
    const { last } = other.head;
    const { imported } = await rebuildTree(scan, other, last);
    const { tree, ...counts } = ownZnodes(
      imported.tree,
      comparison.tree.imported.tree,
      branchOf(other, main).common,
    );
    await writeBundle(file, { tree, path: rootPath, origin: rootPath, ensemble: history, zxid: zxid(last) });
    exported.push({ history, file, ...counts });
  }
  return exported;
}

/** Their ancestors have the values of the kept tree, so that an import does not change them. */
function ownZnodes(other: Tree, kept: Tree, common: number) {
  const tree = new Tree();
  const counts = { znodes: 0, conflicts: 0 };
  const add = (znode: Znode | undefined) =>
    znode && tree.load({ ...copyOf(znode), acl: tree.internAcl(znode.acl.acl) });
  for (const { what, before, after } of compareTrees(
    { tree: kept, path: rootPath },
    { tree: other, path: rootPath },
  )) {
    if (after === undefined || what === 'unchanged' || isSession(after.owner)) continue;
    const hasOwnAcl = before !== undefined && !hasSameAcl(before, after) && after.aversion >= before.aversion;
    if (after.mzxid <= common && !hasOwnAcl) continue;
    for (const ancestor of ancestorsOf(after.path))
      if (tree.get(ancestor) === undefined) add(kept.get(ancestor) ?? other.get(ancestor));
    add(after);
    counts.znodes += 1;
    if (before !== undefined) counts.conflicts += 1;
  }
  add(kept.get(rootPath));
  return { tree, ...counts };
}
