/**
 * Hands leadership over when this member's disk is slow and its followers' are not: heartbeats hide a
 * slow disk, so without this rule a leader keeps the whole ensemble slow forever (drill D08). A
 * policy, off unless a limit is set.
 */
import type { Clock } from '../../ports/clock.ts';
import type { ConsensusStatus } from '../../ports/consensus.ts';
import type { Trace } from '../../ports/trace.ts';
import type { Vitals } from '../vitals.ts';
import type { Eligibility } from './eligibility.ts';

/** Recent group commits that there must be. */
const recentMin = 20;
/** How long a member whose disk was slow does not lead, in milliseconds. */
const restMs = 60_000;

export class SlowDisk {
  readonly #limitMs: number | null;
  readonly #clock: Clock;
  readonly #trace: Trace;
  readonly #eligibility: Eligibility;
  readonly #vitals: Pick<Vitals, 'recentFsyncs'>;
  #restsUntilMs: number | null = null;

  constructor(options: {
    /** The fsync p99 that is too slow; null: the policy is off. */
    readonly limitMs: number | null;
    readonly clock: Clock;
    readonly trace: Trace;
    readonly eligibility: Eligibility;
    readonly vitals: Pick<Vitals, 'recentFsyncs'>;
  }) {
    this.#limitMs = options.limitMs;
    this.#clock = options.clock;
    this.#trace = options.trace;
    this.#eligibility = options.eligibility;
    this.#vitals = options.vitals;
  }

  /** Looks at what was measured. Called every second or so. */
  check(status: ConsensusStatus): void {
    if (this.#limitMs === null) return;
    const nowMs = this.#clock.monotonicMs();
    if (this.#restsUntilMs !== null) {
      if (nowMs < this.#restsUntilMs) return;
      this.#restsUntilMs = null;
      this.#eligibility.allow('slowDisk');
      return;
    }
    const recent = this.#vitals.recentFsyncs.spread;
    if (recent === null || recent.count < recentMin || recent.p99Ms <= this.#limitMs) return;
    if (status.role !== 'leader' || !othersAreAhead(status)) return;
    this.#restsUntilMs = nowMs + restMs;
    this.#trace.emit('warn', 'diskSlow', { fsyncP99Ms: Math.round(recent.p99Ms), limitMs: this.#limitMs });
    this.#eligibility.hinder('slowDisk');
  }
}

/** A majority holds what this member's own disk does: it is this one that is slow, not the load. */
function othersAreAhead({ followers, membership, persisted }: ConsensusStatus): boolean {
  const voters = new Set(membership.voters.map(({ id }) => id));
  const ahead = followers.filter(({ id, match }) => voters.has(id) && match >= persisted);
  return ahead.length > voters.size / 2 - 1 && ahead.length > 0;
}
