/**
 * Calm judgement: what may be a busy moment is only told once it has lasted, and what comes and goes stays told
 * for a while. Each trouble keeps since when it has been seen.
 */
import { type Finding, type HealthReason, reasonKey } from '../../api/health.ts';

interface Patience {
  /** It has to be so for so long. */
  readonly onsetMs: number;
  /** It has to be gone for so long. */
  readonly restMs: number;
}

const atOnce: Patience = { onsetMs: 0, restMs: 0 };

/** What is not listed is certain as soon as it is seen. */
const patience: Partial<Record<HealthReason['kind'], Patience>> = {
  // The ends of a link fall silent one after the other.
  linkCut: { onsetMs: 600, restMs: 0 },
  linkDead: { onsetMs: 600, restMs: 0 },
  partitioned: { onsetMs: 600, restMs: 0 },
  // The third one's word may be on its way.
  diverged: { onsetMs: 600, restMs: 0 },
  linkSlow: { onsetMs: 4_000, restMs: 2_000 },
  // It is already a count of ten seconds.
  linkLossy: { onsetMs: 0, restMs: 2_000 },
  slowDisk: { onsetMs: 2_000, restMs: 3_000 },
  starved: { onsetMs: 2_000, restMs: 2_000 },
  clockOff: { onsetMs: 1_000, restMs: 0 },
  // A storm takes the members down and lets them up again, more than once.
  overload: { onsetMs: 2_000, restMs: 10_000 },
  // Between two steps of a change, or of an operator who takes several.
  evenVoters: { onsetMs: 60_000, restMs: 0 },
  learnerWaits: { onsetMs: 60_000, restMs: 0 },
  voterUnknown: { onsetMs: 1_000, restMs: 0 },
};

interface Held {
  readonly reason: HealthReason;
  readonly sinceMs: number;
  readonly seenMs: number;
  /** It has lasted long enough to be told. */
  readonly told: boolean;
}
/** By what each is about. */
export type Holdings = ReadonlyMap<string, Held>;

/** What is held against the ensemble after these reasons were seen. */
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

/** Two that differ are compared with a third one at the next checkpoint. */
const undecided: Patience = { onsetMs: 10_000, restMs: 0 };

function patienceWith(reason: HealthReason): Patience {
  if (reason.kind === 'diverged' && reason.majority.length === 0) return undecided;
  return patience[reason.kind] ?? atOnce;
}
