/** Jobs that compare two trees or preview a full restore. */

import { createHash } from 'node:crypto';
import { restoreReplacesFiles } from '#api/recovery/backups.ts';
import { fail, ok } from '#base/result.ts';
import type { JobInput, JobOutcome } from '#control/jobs/jobs.ts';
import { catchFileErrors } from '#control/jobs/unusable-file.ts';
import { createInitialTree } from '#engine/store/initial-tree.ts';
import { type ComparedZnode, compareTrees, resolveInSubtree } from '#engine/store/merge/compare-trees.ts';
import type { backupJobs } from '#features/practice/backups/jobs.ts';
import { fullRestorePlanId } from '#features/practice/backups/plan-id.ts';
import { withIncompleteWarnings } from '#features/shared/tree-files/incomplete-tree.ts';
import { DifferenceCounter } from '#features/shared/tree-files/worker/difference-counter.ts';
import {
  openEnsembleTree,
  openSource,
  treeFingerprint,
} from '#features/shared/tree-files/worker/load-tree.ts';
import { preserveUnspecified } from '#features/shared/tree-files/worker/partial-tree.ts';
import { isTooLarge, treeTooLarge } from '#features/shared/tree-files/worker/size-limits.ts';
import { partialFileError, resolveSourcePath } from '#features/shared/tree-files/worker/source-path.ts';
import { Warnings } from '#features/shared/znodes/subtree/warnings.ts';

export function compareJob({
  from,
  to,
  path,
}: JobInput<typeof backupJobs.compareTrees>): JobOutcome<typeof backupJobs.compareTrees> {
  return catchFileErrors(async () => {
    const before = await openSource(from, { hasApacheLimits: true });
    if (!before.ok) return before;
    const after = await openSource(to, { hasApacheLimits: true });
    if (!after.ok) return after;
    const counter = new DifferenceCounter();
    const beforePath = resolveSourcePath(before.value, path);
    const afterPath = resolveSourcePath(after.value, path);
    if (!beforePath.ok) return beforePath;
    if (!afterPath.ok) return afterPath;
    const first = { ...before.value, path: beforePath.value };
    const second = { ...after.value, path: afterPath.value };
    preserveUnspecified(first, second);
    preserveUnspecified(second, first);
    for (const { below, what } of compareTrees(first, second))
      counter.add(resolveInSubtree({ path }, below), what);
    return ok(withIncompleteWarnings(counter.difference, [before.value, after.value]));
  });
}

/** A full restore is always destructive, because it also closes all sessions. */
export function planReplacementJob({
  source,
  live,
}: JobInput<typeof backupJobs.planReplacement>): JobOutcome<typeof backupJobs.planReplacement> {
  return catchFileErrors(async () => {
    const desired = await openSource(source);
    if (!desired.ok) return desired;
    const root = resolveSourcePath(desired.value, '/');
    if (!root.ok) return root;
    const partial = partialFileError(desired.value, '/');
    if (partial !== null) return fail(partial);
    const replacesFiles = restoreReplacesFiles[live.engine];
    if (!replacesFiles && isTooLarge(desired.value.tree)) return fail(treeTooLarge(desired.value.tree));
    const current = await openEnsembleTree(live);
    if (!current.ok && !replacesFiles) return current;
    const counter = new DifferenceCounter();
    const before = { tree: current.ok ? current.value.tree : createInitialTree(), path: '/' };
    const after = { tree: desired.value.tree, path: '/' };
    const warnings = new Warnings();
    for (const compared of compareTrees(before, after)) {
      const path = resolveInSubtree(after, compared.below);
      counter.add(path, compared.what);
      if (lowersVersion(compared)) warnings.add('versionsRolledBack', path);
    }
    const trees = current.ok ? [desired.value, current.value] : [desired.value];
    const difference = withIncompleteWarnings({ ...counter.difference, ...warnings.field }, trees);
    const zxid = String(desired.value.zxid);
    const id = fullRestorePlanId(
      planId([treeFingerprint(desired.value)]),
      difference.changed + difference.removed,
    );
    return ok({
      id,
      difference,
      destroys: true,
      zxid,
      ...(current.ok ? {} : { unreadable: current.error.what }),
    });
  });
}

function lowersVersion({ what, before, after }: ComparedZnode): boolean {
  return what !== 'skipped' && before !== undefined && after !== undefined && after.version < before.version;
}

function planId(facts: Iterable<string>): string {
  const hash = createHash('sha256');
  for (const fact of facts) hash.update(fact).update('\n');
  return hash.digest('hex').slice(0, 12);
}
