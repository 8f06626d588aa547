/** Debounces health findings, so that brief spikes are not reported and intermittent problems do not flap. */

import { reasonKey } from '#api/findings/findings.ts';
import type { Finding, HealthReason } from '#api/findings/health.ts';

interface Delays {
  /** How long the finding must persist before it is reported. */
  readonly onsetMs: number;
  /** How long it must be absent before it is cleared. */
  readonly clearMs: number;
}

const noDelays: Delays = { onsetMs: 0, clearMs: 0 };

/** Unlisted kinds are reported and cleared immediately. */
const delaysByKind: Partial<Record<HealthReason['kind'], Delays>> = {
  // The two ends of a link time out at slightly different times.
  linkCut: { onsetMs: 600, clearMs: 0 },
  linkDown: { onsetMs: 600, clearMs: 0 },
  partitioned: { onsetMs: 600, clearMs: 0 },
  // A third member's digest may still arrive.
  diverged: { onsetMs: 600, clearMs: 0 },
  linkSlow: { onsetMs: 4_000, clearMs: 2_000 },
  // The loss count already covers ten seconds.
  linkLossy: { onsetMs: 0, clearMs: 2_000 },
  slowDisk: { onsetMs: 2_000, clearMs: 3_000 },
  starved: { onsetMs: 2_000, clearMs: 2_000 },
  clockSkew: { onsetMs: 1_000, clearMs: 0 },
  // Overload tends to come in waves.
  overload: { onsetMs: 2_000, clearMs: 10_000 },
  // These are normal between the steps of a membership change, or between consecutive changes.
  evenVoters: { onsetMs: 60_000, clearMs: 0 },
  learnerNotPromoted: { onsetMs: 60_000, clearMs: 0 },
  // A server needs a moment to find the leader and synchronize.
  memberNotServing: { onsetMs: 3_000, clearMs: 0 },
  voterUnknown: { onsetMs: 1_000, clearMs: 0 },
};

interface TrackedFinding {
  readonly reason: HealthReason;
  readonly sinceMs: number;
  readonly seenMs: number;
  readonly isReported: boolean;
}
/** Keyed by `reasonKey`. */
export type TrackedFindings = ReadonlyMap<string, TrackedFinding>;

export function trackFindings(
  before: TrackedFindings,
  reasons: readonly HealthReason[],
  nowMs: number,
): TrackedFindings {
  const tracked = new Map<string, TrackedFinding>();
  for (const reason of reasons) {
    const key = reasonKey(reason);
    const previous = before.get(key);
    const sinceMs = previous?.sinceMs ?? nowMs;
    const { onsetMs } = delaysFor(reason);
    tracked.set(key, {
      reason,
      sinceMs,
      seenMs: nowMs,
      isReported: previous?.isReported === true || nowMs - sinceMs >= onsetMs,
    });
  }
  for (const [key, previous] of before) {
    const isClearing = previous.isReported && nowMs - previous.seenMs < delaysFor(previous.reason).clearMs;
    if (isClearing && !tracked.has(key)) tracked.set(key, previous);
  }
  return tracked;
}

export function reportedFindings(tracked: TrackedFindings): readonly Finding[] {
  return [...tracked.values()]
    .filter(({ isReported }) => isReported)
    .map(({ reason, sinceMs }) => ({ ...reason, sinceMs }));
}

/** Without a majority, wait for the next checkpoint to compare with a third member. */
const noMajorityDelays: Delays = { onsetMs: 10_000, clearMs: 0 };

function delaysFor(reason: HealthReason): Delays {
  if (reason.kind === 'diverged' && reason.majority.length === 0) return noMajorityDelays;
  return delaysByKind[reason.kind] ?? noDelays;
}
