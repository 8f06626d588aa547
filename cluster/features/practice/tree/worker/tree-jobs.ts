/** Runs the subtree operations of a local ensemble in a job process. */

import type { Outcome } from '#api/errors.ts';
import { ok } from '#base/result.ts';
import type { JobInput, JobOutcome, ReportProgress } from '#control/jobs/jobs.ts';
import { catchFileErrors } from '#control/jobs/unusable-file.ts';
import type { TreeJobPart } from '#features/practice/backups/jobs.ts';
import type { treeJobs } from '#features/practice/tree/jobs.ts';
import { withIncompleteWarnings } from '#features/shared/tree-files/incomplete-tree.ts';
import type { EnsembleSource } from '#features/shared/tree-files/source.ts';
import {
  type LoadedTree,
  openEnsembleTree,
  openSource,
} from '#features/shared/tree-files/worker/load-tree.ts';
import { resolveSourcePath } from '#features/shared/tree-files/worker/source-path.ts';
import { deleteSubtrees, scanSubtrees } from '#features/shared/znodes/subtree/delete-subtrees.ts';
import { searchTree } from '#features/shared/znodes/subtree/search.ts';
import type { TreeReader } from '#features/shared/znodes/subtree/target.ts';
import type { Reporter } from '#features/shared/znodes/tree-tasks.ts';
import { measureLoadedTree } from '#features/shared/znodes/worker/file-usage.ts';
import { ownerReader, searchReader, withOwnerSession } from '#features/shared/znodes/worker/owner-target.ts';

export function searchJob(
  { source, query }: JobInput<typeof treeJobs.searchTree>,
  reportProgress: ReportProgress,
): JobOutcome<typeof treeJobs.searchTree> {
  return catchFileErrors(async () => {
    const opened = await openSource(source);
    if (!opened.ok) return opened;
    const { zxid } = opened.value;
    const root = resolveSourcePath(opened.value, query.path);
    if (!root.ok) return root;
    const searched = await searchTree(
      searchReader(opened.value),
      { ...query, path: root.value },
      jobReporter(reportProgress),
    );
    return searched.ok
      ? ok(withIncompleteWarnings({ zxid: String(zxid), warnings: searched.value.warnings }, [opened.value]))
      : searched;
  });
}

export function usageJob(
  { source, ...measurement }: JobInput<typeof treeJobs.measureTree>,
  reportProgress: ReportProgress,
): JobOutcome<typeof treeJobs.measureTree> {
  return catchFileErrors(async () => {
    const opened = await openSource(source);
    return opened.ok ? measureLoadedTree(opened.value, measurement, jobReporter(reportProgress)) : opened;
  });
}

export function scanJob(
  { live, paths }: JobInput<typeof treeJobs.scanTree>,
  reportProgress: ReportProgress,
): JobOutcome<typeof treeJobs.scanTree> {
  return withLiveTree(live, async (reader, tree) => {
    const scan = await scanSubtrees(reader, paths, jobReporter(reportProgress));
    return scan.ok ? ok(withIncompleteWarnings(scan.value, [tree])) : scan;
  });
}

export function deleteJob(
  input: JobInput<typeof treeJobs.deleteTrees>,
  reportProgress: ReportProgress,
): JobOutcome<typeof treeJobs.deleteTrees> {
  return withLiveTree(input.live, (reader) =>
    withOwnerSession(reader, input, (target) => deleteSubtrees(target, input, jobReporter(reportProgress))),
  );
}

export function withLiveTree<Value>(
  live: EnsembleSource,
  operation: (reader: TreeReader, tree: LoadedTree) => Outcome<Value>,
): Outcome<Value> {
  return catchFileErrors(async () => {
    const opened = await openEnsembleTree(live);
    return opened.ok ? operation(ownerReader(opened.value, live.engine), opened.value) : opened;
  });
}

/** The job learns of a cancellation from the response to a progress message. */
export function jobReporter(reportProgress: ReportProgress): Reporter {
  const cancellation = new AbortController();
  let step: TreeJobPart['step'] = 'reading';
  let latest = { done: 0, total: 0 };
  const send = (matches: Omit<TreeJobPart, 'step'> = {}): void => {
    void reportProgress({ ...latest, part: { step, ...matches } }).then(
      (goesOn) => goesOn || cancellation.abort(),
    );
  };
  return {
    signal: cancellation.signal,
    step(next) {
      step = next;
      latest = { done: 0, total: 0 };
      send();
    },
    progress({ done, total }) {
      latest = { done, total };
      send();
    },
    found: (found, hits) => send({ found, hits: [...hits] }),
  };
}
