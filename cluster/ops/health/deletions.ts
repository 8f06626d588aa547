/**
 * A whole subtree went within seconds: by mistake, more often than not. Queues lose as many znodes all the time, but
 * not the one that their entries are below: only who deletes a subtree takes away parents as well.
 */
import type { Judge } from './judge.ts';

/** Deleted one by one by a single client, a large subtree takes some seconds. */
const windowMs = 15_000;
const goneMin = 20;
const goneShareMin = 0.05;
/** Of what went: clients write and delete other znodes meanwhile. */
const returnShareMin = 0.5;
/** After so long without a complaint it was meant. */
const toldMs = 10 * 60_000;
/** Reports are from before: what a workload took away may show after it has ended. */
const clearedMs = 1_000;

interface Size {
  readonly atMs: number;
  /** That belong to no session. */
  readonly znodes: number;
  readonly parents: number;
  readonly applied: number;
}

interface Memory {
  /** Within the window, oldest first. */
  readonly recent: readonly Size[];
  /** The largest before much of it went, and the least since; null: nothing did. */
  readonly lost: (Size & { readonly left: number }) | null;
  /** When the workload was last seen taking away what it had written. */
  readonly clearingMs: number;
}

export const deletions: Judge<Memory> = {
  start: { recent: [], lost: null, clearingMs: Number.NEGATIVE_INFINITY },
  remember: (before, { leader, nowMs, clearing }) => {
    const clearingMs = clearing ? nowMs : before.clearingMs;
    if (clearing || nowMs - clearingMs < clearedMs) return { recent: [], lost: before.lost, clearingMs };
    // One that was just started still applies the deletions of its log.
    if (leader === null || !leader.report.serving) return before;
    const { znodes, ephemerals, parents, applied } = leader.report;
    const known = before.recent.filter(({ atMs }) => nowMs - atMs < windowMs);
    // A new leader whose store is behind lacks what it has not applied yet.
    if (applied < (known.at(-1)?.applied ?? 0)) return { ...before, recent: known };
    const now = { atMs: nowMs, znodes: znodes - ephemerals, parents, applied };
    const recent = [...known, now];
    return { recent, lost: stillLost(before.lost, now) ?? lostSince(recent, now), clearingMs };
  },
  reasons: ({ leader }, { lost }) =>
    leader === null || lost === null ? [] : [{ kind: 'znodesGone', before: lost.znodes, left: lost.left }],
};

/** Until the subtree is back, however slowly: what clients add elsewhere makes up for znodes, hardly for parents. */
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
