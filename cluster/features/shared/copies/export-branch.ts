/** Exports the znodes that another history created, changed or deleted, in the format of `muster import`. */

import { existsSync } from 'node:fs';
import { format, parse } from 'node:path';
import { clipRanges, subtractRanges } from '#api/history/log-ranges.ts';
import { type ExportedHistory, exportedPathsMax } from '#api/outage/data-copies.ts';
import { zxid } from '#base/ids.ts';
import { rootPath } from '#base/path.ts';
import { Refusal } from '#control/jobs/unusable-file.ts';
import type { HistoryChange, HistoryChanges } from '#engine/store/merge/merge-history.ts';
import type { Tree } from '#engine/store/tree.ts';
import { writeBundle } from '#features/shared/tree-files/worker/write-bundle.ts';
import { copiesErrors } from '#i18n/messages/copies.en.ts';
import { isRejected } from '#zookeeper-files/format/txn.ts';
import type { Comparison } from './compare-copies.ts';
import { findChanges } from './history-changes.ts';
import { readRuns } from './read-runs.ts';
import { rebuildTree } from './rebuild-tree.ts';
import { branchOf } from './relate-histories.ts';
import { historyLetter } from './select-state.ts';
import { type History, rangesOfRuns } from './trace-history.ts';

/** An altered history is the kept one with a corrupt record. Like an idle one, it has no changes of its own. */
const othersOf = ({ histories, main }: Comparison) =>
  histories.filter((other) => other !== main && other.relation?.kind !== 'altered' && !other.enteredBy);

/** With several other histories, the name of each file gets the letter of its history. */
export function exportName(comparison: Comparison, path: string, history: string): string {
  const { dir, name, ext } = parse(path);
  return othersOf(comparison).length === 1 ? path : format({ dir, name: `${name}-${history}`, ext });
}

type ChangeKind = HistoryChange['change'];

const byChange = <Value>(of: (change: ChangeKind) => Value): Record<ChangeKind, Value> => ({
  added: of('added'),
  changed: of('changed'),
  deleted: of('deleted'),
  changedInBoth: of('changedInBoth'),
});

/** What one history has done since it left the kept one. */
interface OtherBranch {
  /** The history's letter. */
  readonly history: string;
  /** The history's last zxid. */
  readonly last: number;
  /** The znodes that an import writes, with their ancestors. A deleted znode is only in `changes`. */
  readonly tree: Tree;
  readonly changes: HistoryChanges;
  readonly paths: Readonly<Record<ChangeKind, string[]>>;
}

/** Yields one at a time, because each needs the whole tree of its history in memory. */
export async function* otherBranches(comparison: Comparison): AsyncGenerator<OtherBranch> {
  const { scan, histories, main } = comparison;
  for (const other of othersOf(comparison)) {
    const { last } = other.head;
    const { imported } = await rebuildTree(scan, other, last);
    const { common } = branchOf(other, main);
    const { tree, changes } = findChanges({
      kept: comparison.tree.imported.tree,
      other: imported.tree,
      common,
      ...readDeletions(other, common),
    });
    const pathsOf = (kind: ChangeKind) =>
      [...changes].flatMap(([path, { change }]) => (change === kind ? path : []));
    yield { history: historyLetter(histories.indexOf(other)), last, tree, changes, paths: byChange(pathsOf) };
  }
}

/** The totals of a report. A conflict is a znode of the export that the kept tree also has. */
export function countChanges({ tree, changes, paths }: OtherBranch) {
  const written = [...changes].filter(([path]) => tree.get(path) !== undefined).map(([, change]) => change);
  return {
    znodes: written.length,
    conflicts: written.filter(({ expected }) => expected !== null).length,
    changedInBoth: written.filter(({ change }) => change === 'changedInBoth').length,
    counts: byChange((kind) => paths[kind].length),
  };
}

/** Throws `Refusal`. */
export async function exportBranches(comparison: Comparison, path: string): Promise<ExportedHistory[]> {
  if (comparison.view.plan === null) throw new Refusal(copiesErrors.survivorRequired());
  if (othersOf(comparison).length === 0) throw new Refusal(copiesErrors.oneHistory());
  const exported: ExportedHistory[] = [];
  for await (const branch of otherBranches(comparison)) {
    const { tree, changes, history, last, paths } = branch;
    const file = exportName(comparison, path, history);
    if (existsSync(file)) throw new Refusal(copiesErrors.outputExists({ path: file }));
    await writeBundle(file, {
      tree,
      changes,
      path: rootPath,
      origin: rootPath,
      ensemble: history,
      zxid: zxid(last),
    });
    exported.push({
      history,
      file,
      ...countChanges(branch),
      paths: byChange((kind) => paths[kind].slice(0, exportedPathsMax)),
    });
  }
  return exported;
}

/** Only a log shows that a client has deleted a znode. A tree also lacks one if its server has skipped the creation. */
function readDeletions({ runs, known, head }: History, common: number) {
  const own = { from: common + 1, to: head.last };
  const loggedDeletions = new Set<string>();
  for (const { scanner } of readRuns(runs, own)) {
    const { change } = scanner.txn();
    if (isRejected({ change })) continue;
    for (const part of change.kind === 'multi' ? change.parts : [change])
      if (part.kind === 'delete') loggedDeletions.add(part.path);
  }
  return {
    loggedDeletions,
    hasAllLogs: subtractRanges(clipRanges(known, own), rangesOfRuns(runs)).length === 0,
  };
}
