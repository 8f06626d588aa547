/**
 * Health rule that detects the sudden, usually accidental, deletion of a subtree. Draining a queue also
 * deletes many znodes, so the number of parent znodes must drop as well.
 */
import type { Judge } from './judge.ts';

/** One client needs several seconds to delete a large subtree. */
const windowMs = 15_000;
const goneMin = 20;
const goneShareMin = 0.05;
/** Share of the deleted znodes that must reappear. Approximate, because other writes change the count. */
const returnShareMin = 0.5;
/** After this long, the deletion is assumed to be intentional. */
const toldMs = 10 * 60_000;
/** Reports lag, so a workload's cleanup can appear after the workload has stopped. */
const clearedMs = 1_000;

interface Size {
  readonly atMs: number;
  /** Excludes ephemeral znodes. */
  readonly znodes: number;
  readonly parents: number;
  readonly applied: number;
}

interface Memory {
  /** Within the window, oldest first. */
  readonly recent: readonly Size[];
  /** The size before the detected deletion, with the lowest znode count since then in `left`. */
  readonly lost: (Size & { readonly left: number }) | null;
  /** When workload cleanup was last observed. */
  readonly clearingMs: number;
}

export const deletions: Judge<Memory> = {
  start: { recent: [], lost: null, clearingMs: Number.NEGATIVE_INFINITY },
  remember: (before, { leader, nowMs, clearing }) => {
    const clearingMs = clearing ? nowMs : before.clearingMs;
    if (clearing || nowMs - clearingMs < clearedMs) return { recent: [], lost: before.lost, clearingMs };
    // A member that has just started is still replaying old deletions.
    if (leader === null || !leader.report.serving) return before;
    const { znodes, ephemerals, parents, applied } = leader.report;
    const known = before.recent.filter(({ atMs }) => nowMs - atMs < windowMs);
    // A new leader that is behind may not have created the znodes yet.
    if (applied < (known.at(-1)?.applied ?? 0)) return { ...before, recent: known };
    const now = { atMs: nowMs, znodes: znodes - ephemerals, parents, applied };
    const recent = [...known, now];
    return { recent, lost: stillLost(before.lost, now) ?? lostSince(recent, now), clearingMs };
  },
  reasons: ({ leader }, { lost }) =>
    leader === null || lost === null ? [] : [{ kind: 'znodesGone', before: lost.znodes, left: lost.left }],
};

/** The parent count must recover too: unrelated writes add znodes, but rarely parents. */
function stillLost(lost: Memory['lost'], now: Size): Memory['lost'] {
  if (lost === null || now.atMs - lost.atMs >= toldMs) return null;
  const returned = now.znodes - lost.left;
  if (now.parents >= lost.parents && returned >= returnShareMin * (lost.znodes - lost.left)) return null;
  return { ...lost, left: Math.min(lost.left, now.znodes) };
}

function lostSince(recent: readonly Size[], now: Size): Memory['lost'] {
  const largest = recent.reduce((one, other) => (other.znodes > one.znodes ? other : one), now);
  const gone = largest.znodes - now.znodes;
  const isSubtree = now.parents < largest.parents;
  const isMuch = gone >= goneMin && gone >= goneShareMin * largest.znodes;
  return isSubtree && isMuch ? { ...largest, left: now.znodes } : null;
}
