/**
 * Job that deletes subtrees. Znodes created or modified since the preview are kept, along with their
 * ancestors.
 */
import { ok } from '../../../base/result.ts';
import type { Tree } from '../../../zk/tree.ts';
import { openOwn } from '../../backup/worker/open-source.ts';
import { answering } from '../../backup/worker/unusable-file.ts';
import type { JobInput, JobOutcome, TellProgress } from '../../jobs/jobs.ts';
import { Deleter, type Doomed } from './deleter.ts';
import { isReserved, outermost } from './roots.ts';
import { walkTree } from './walk-tree.ts';

export function deleteJob(
  { live, paths, seen, sparesEphemerals, ...access }: JobInput<'deleteTrees'>,
  tell: TellProgress,
): JobOutcome<'deleteTrees'> {
  return answering(async () => {
    const opened = await openOwn(live);
    if (!opened.ok) return opened;
    const doomed = doomedIn(opened.value.tree, outermost(paths));
    const deleter = new Deleter({ seen: Number(seen), sparesEphemerals });
    await deleter.run(doomed, access, tell);
    return ok(deleter.result);
  });
}

/** Returns children before their parents. */
function doomedIn(tree: Tree, roots: readonly string[]): readonly Doomed[] {
  const doomed: Doomed[] = [];
  for (const root of roots) {
    if (isReserved(root)) continue;
    for (const { path, znode } of walkTree(tree, root)) doomed.push({ path, mzxid: znode.mzxid });
  }
  return doomed.reverse();
}
