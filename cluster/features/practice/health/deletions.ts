/**
 * Health rule that detects the sudden, usually accidental, deletion of a subtree. Draining a queue also
 * deletes many znodes, so the number of parent znodes must drop as well.
 */

import type { HealthRule } from './rule.ts';

/** One client needs several seconds to delete a large subtree. */
export const deletionWindowMs = 15_000;
export const deletedMin = 20;
const deletedShareMin = 0.05;
/** Share of the deleted znodes that must reappear. Approximate, because other writes change the count. */
const restoredShareMin = 0.5;
/** After this long, the deletion is assumed to be intentional. */
const findingExpiryMs = 10 * 60_000;
/** Reports lag, so a workload's cleanup can appear after the workload has stopped. */
const cleanupGraceMs = 1_000;

interface TreeSize {
  readonly atMs: number;
  /** Excludes ephemeral znodes. */
  readonly znodes: number;
  readonly parents: number;
  readonly applied: number;
}

interface State {
  /** Within the window, oldest first. */
  readonly recent: readonly TreeSize[];
  /** The size before the detected deletion, with the lowest znode count since then in `left`. */
  readonly lost: (TreeSize & { readonly left: number }) | null;
  /** When workload cleanup was last observed. */
  readonly clearingMs: number;
}

export const massDeletionRule: HealthRule<State> = {
  initialState: { recent: [], lost: null, clearingMs: Number.NEGATIVE_INFINITY },
  nextState: (before, { leader, nowMs, clearing }) => {
    const clearingMs = clearing ? nowMs : before.clearingMs;
    if (clearing || nowMs - clearingMs < cleanupGraceMs) return { recent: [], lost: before.lost, clearingMs };
    // A member that has just started is still replaying old deletions.
    if (leader === null || !leader.report.serving) return before;
    const { znodes, ephemerals, parents, applied } = leader.report;
    const inWindow = before.recent.filter(({ atMs }) => nowMs - atMs < deletionWindowMs);
    // A new leader that is behind may not have created the znodes yet.
    if (applied < (inWindow.at(-1)?.applied ?? 0)) return { ...before, recent: inWindow };
    const now = { atMs: nowMs, znodes: znodes - ephemerals, parents, applied };
    const recent = [...inWindow, now];
    return { recent, lost: updateDeletion(before.lost, now) ?? detectDeletion(recent, now), clearingMs };
  },
  reasons: ({ leader }, { lost }) =>
    leader === null || lost === null ? [] : [{ kind: 'znodesDeleted', before: lost.znodes, left: lost.left }],
};

/** The parent count must recover too: unrelated writes add znodes, but rarely parents. */
function updateDeletion(lost: State['lost'], now: TreeSize): State['lost'] {
  if (lost === null || now.atMs - lost.atMs >= findingExpiryMs) return null;
  const restored = now.znodes - lost.left;
  if (now.parents >= lost.parents && restored >= restoredShareMin * (lost.znodes - lost.left)) return null;
  return { ...lost, left: Math.min(lost.left, now.znodes) };
}

function detectDeletion(recent: readonly TreeSize[], now: TreeSize): State['lost'] {
  const largest = recent.reduce((max, size) => (size.znodes > max.znodes ? size : max), now);
  const deleted = largest.znodes - now.znodes;
  const isSubtree = now.parents < largest.parents;
  const isLarge = deleted >= deletedMin && deleted >= deletedShareMin * largest.znodes;
  return isSubtree && isLarge ? { ...largest, left: now.znodes } : null;
}
