/** Finds out what `muster recover --from` would do with the same paths, so that the plan can print its arguments. */

import { resolve } from 'node:path';
import { assert } from '#base/assert.ts';
import { ok } from '#base/result.ts';
import { catchFileErrors } from '#control/jobs/unusable-file.ts';
import type { RecoveryPreviewer } from '#features/production/outage/diagnosis/situation/plan-context.ts';
import { endIdOf, shortId } from '#features/production/outage/repair-plan/losses.ts';
import type { OtherHistory } from '#features/production/outage/repair-plan/situation.ts';
import { type Comparison, compareCopies } from '#features/shared/copies/compare-copies.ts';
import { exportName, otherBranches } from '#features/shared/copies/export-branch.ts';
import { mustBeKept } from '#features/shared/copies/find-uncommitted.ts';
import { findLowerVersions, findRestrictions } from '#features/shared/copies/import-permissions.ts';
import { scanPaths } from '#features/shared/copies/scan-copies.ts';
import { historyLetter } from '#features/shared/copies/select-state.ts';
import type { ProtocolFacts } from '#features/shared/copies/server-facts.ts';
import type { CollectOptions } from '#zookeeper-files/input/collect-files.ts';

export function recoveryPreviewer(
  earlier: readonly string[],
  relativeTo: string | undefined,
  facts: ProtocolFacts,
  options: CollectOptions,
): RecoveryPreviewer {
  return (paths, choice, receivers) =>
    catchFileErrors(async () => {
      const inputs = [...paths, ...earlier];
      const scan = await scanPaths(
        [...paths.map((path) => resolve(relativeTo ?? '', path)), ...earlier.map((path) => resolve(path))],
        options,
      );
      const compare = (survivor: string | null, closesSessions = receivers.closesSessions) =>
        compareCopies(scan, { survivor, limit: null, closesSessions });
      const first = await compare(choice.survivor);
      const survivor = choice.survivor ?? survivorToName(first, facts, choice.leaderEnd);
      const selected = survivor === choice.survivor ? first : await compare(survivor);
      const mustClose = keepsSessionsOfOtherHistory(selected, facts);
      const comparison = mustClose ? await compare(survivor, true) : selected;
      const closesSessions = receivers.closesSessions || mustClose;
      const { plan, histories, copies } = comparison.view;
      assert(plan !== null, 'a comparison has a plan once its survivor is named');
      // A later plan can recover the same tree, and `recover` replaces no file.
      const exportFile = `other-history-${shortId(plan.id, ...inputs)}.jsonl`;
      const branches = await historiesToImport(comparison, facts, exportFile);
      return ok({
        plan,
        inputs,
        survivor,
        histories,
        copies,
        exportFile,
        branches,
        ...receivers,
        closesSessions,
      });
    });
}

/** The histories whose writes may have been committed, and which a repair therefore must not drop. */
function historiesToKeep(comparison: Comparison, facts: ProtocolFacts) {
  const letters = comparison.histories.flatMap((history, index) =>
    mustBeKept(history, comparison, facts) ? historyLetter(index) : [],
  );
  return comparison.view.histories.filter(({ id }) => letters.includes(id));
}

/**
 * Whether the plan keeps the sessions although another history may have been committed. A client could then assume
 * that it owns an ephemeral znode which the recovered tree lacks.
 */
function keepsSessionsOfOtherHistory(comparison: Comparison, facts: ProtocolFacts): boolean {
  const { plan } = comparison.view;
  return (
    plan?.sessions === 'kept' && historiesToKeep(comparison, facts).some(({ id }) => id !== plan.history)
  );
}

/**
 * Returns the argument of `--survivor`, or null if the command keeps the right history without it. The right one is the
 * leader's, because its clients have read from it. Without a leader, it is the one that loses the fewest writes.
 */
function survivorToName(
  comparison: Comparison,
  facts: ProtocolFacts,
  leaderEnd: string | undefined,
): string | null {
  const { plan, copies } = comparison.view;
  const kept = historiesToKeep(comparison, facts);
  const ofLeader = copies.find(
    (it) => endIdOf(Number(it.lastZxid), it.lastTimeMs ?? 0) === leaderEnd,
  )?.history;
  const isDefaultRight = plan !== null && kept.length <= 1 && (ofLeader ?? plan.history) === plan.history;
  if (isDefaultRight) return null;
  return ofLeader ?? kept.find(({ relation }) => relation === 'main')?.id ?? historyLetter(0);
}

/** The histories besides the survivor that must be kept and have changed a znode. */
async function historiesToImport(
  comparison: Comparison,
  facts: ProtocolFacts,
  exportFile: string,
): Promise<OtherHistory[]> {
  const kept = historiesToKeep(comparison, facts);
  const branches: OtherHistory[] = [];
  for await (const { history, last, tree, changes, paths } of otherBranches(comparison)) {
    const summary = kept.find(({ id }) => id === history);
    if (summary === undefined || Object.values(paths).flat().length === 0) continue;
    const trees = { kept: comparison.tree.imported.tree, written: tree };
    branches.push({
      history,
      file: exportName(comparison, exportFile, history),
      endId: endIdOf(last, summary.lastTimeMs ?? 0),
      paths,
      restrictions: findRestrictions(changes, trees),
      lowerVersions: findLowerVersions(changes, trees),
    });
  }
  return branches;
}
