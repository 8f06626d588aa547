/** Debounces health findings, so that brief spikes are not reported and intermittent problems do not flap. */
import { type Finding, type HealthReason, reasonKey } from '../../api/health.ts';

interface Patience {
  /** How long the finding must persist before it is reported. */
  readonly onsetMs: number;
  /** How long it must be absent before it is cleared. */
  readonly restMs: number;
}

const atOnce: Patience = { onsetMs: 0, restMs: 0 };

/** Unlisted kinds are reported and cleared immediately. */
const patience: Partial<Record<HealthReason['kind'], Patience>> = {
  // The two ends of a link time out at slightly different times.
  linkCut: { onsetMs: 600, restMs: 0 },
  linkDead: { onsetMs: 600, restMs: 0 },
  partitioned: { onsetMs: 600, restMs: 0 },
  // A third member's digest may still arrive.
  diverged: { onsetMs: 600, restMs: 0 },
  linkSlow: { onsetMs: 4_000, restMs: 2_000 },
  // The loss count already covers ten seconds.
  linkLossy: { onsetMs: 0, restMs: 2_000 },
  slowDisk: { onsetMs: 2_000, restMs: 3_000 },
  starved: { onsetMs: 2_000, restMs: 2_000 },
  clockOff: { onsetMs: 1_000, restMs: 0 },
  // Overload tends to come in waves.
  overload: { onsetMs: 2_000, restMs: 10_000 },
  // These are normal between the steps of a membership change, or between consecutive changes.
  evenVoters: { onsetMs: 60_000, restMs: 0 },
  learnerWaits: { onsetMs: 60_000, restMs: 0 },
  voterUnknown: { onsetMs: 1_000, restMs: 0 },
};

interface Held {
  readonly reason: HealthReason;
  readonly sinceMs: number;
  readonly seenMs: number;
  readonly told: boolean;
}
/** Keyed by `reasonKey`. */
export type Holdings = ReadonlyMap<string, Held>;

export function hold(before: Holdings, reasons: readonly HealthReason[], nowMs: number): Holdings {
  const held = new Map<string, Held>();
  for (const reason of reasons) {
    const key = reasonKey(reason);
    const known = before.get(key);
    const sinceMs = known?.sinceMs ?? nowMs;
    const { onsetMs } = patienceWith(reason);
    held.set(key, {
      reason,
      sinceMs,
      seenMs: nowMs,
      told: known?.told === true || nowMs - sinceMs >= onsetMs,
    });
  }
  for (const [key, known] of before) {
    const rests = known.told && nowMs - known.seenMs < patienceWith(known.reason).restMs;
    if (rests && !held.has(key)) held.set(key, known);
  }
  return held;
}

export function findingsOf(held: Holdings): readonly Finding[] {
  return [...held.values()].filter(({ told }) => told).map(({ reason, sinceMs }) => ({ ...reason, sinceMs }));
}

/** Without a majority, wait for the next checkpoint to compare with a third member. */
const undecided: Patience = { onsetMs: 10_000, restMs: 0 };

function patienceWith(reason: HealthReason): Patience {
  if (reason.kind === 'diverged' && reason.majority.length === 0) return undecided;
  return patience[reason.kind] ?? atOnce;
}
