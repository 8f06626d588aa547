/** Tracks write availability as seen by the workload, overall and while a quorum is fault-free. */
import type { WorkloadSecond } from '#api/workload/workload.ts';

interface Interval {
  readonly fromMs: number;
  readonly toMs: number;
}

export interface Availability {
  /** Longest time between two acknowledged writes. */
  readonly longestGapMs: number;
  /** Start of that gap, relative to the start of the run. */
  readonly longestGapAtMs: number;
  /** Longest gap while a quorum was fault-free. */
  readonly longestGapWithMajorityMs: number;
  /** Number of seconds with at least one acknowledged write. */
  readonly servedSeconds: number;
  readonly seconds: number;
}

export class AvailabilityTracker {
  readonly #nowMs: () => number;
  readonly #startedMs: number;
  /** Intervals with a fault-free quorum. The last one may be open-ended. */
  readonly #quorumIntervals: { readonly fromMs: number; toMs: number }[];
  #longest: Interval = { fromMs: 0, toMs: 0 };
  #longestWithQuorumMs = 0;
  #served = 0;
  #seconds = 0;

  /** `nowMs` must return wall-clock time, to match the workload's timestamps. */
  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
    this.#startedMs = nowMs();
    this.#longest = { fromMs: this.#startedMs, toMs: this.#startedMs };
    this.#quorumIntervals = [{ fromMs: this.#startedMs, toMs: Number.POSITIVE_INFINITY }];
  }

  setQuorumState(state: 'undisturbed' | 'disturbed'): void {
    const last = this.#quorumIntervals.at(-1);
    const hasQuorum = last?.toMs === Number.POSITIVE_INFINITY;
    if (state === 'undisturbed' && !hasQuorum)
      this.#quorumIntervals.push({ fromMs: this.#nowMs(), toMs: Number.POSITIVE_INFINITY });
    if (state === 'disturbed' && hasQuorum && last !== undefined) last.toMs = this.#nowMs();
  }

  recordSecond({ writes, gap }: Pick<WorkloadSecond, 'writes' | 'gap'>): void {
    this.#seconds += 1;
    if (writes.ok > 0) this.#served += 1;
    if (lengthOf(gap) > lengthOf(this.#longest)) this.#longest = gap;
    for (const { fromMs, toMs } of this.#quorumIntervals) {
      const overlap = { fromMs: Math.max(fromMs, gap.fromMs), toMs: Math.min(toMs, gap.toMs) };
      this.#longestWithQuorumMs = Math.max(this.#longestWithQuorumMs, lengthOf(overlap));
    }
  }

  availability(): Availability {
    return {
      longestGapMs: lengthOf(this.#longest),
      longestGapAtMs: this.#longest.fromMs - this.#startedMs,
      longestGapWithMajorityMs: this.#longestWithQuorumMs,
      servedSeconds: this.#served,
      seconds: this.#seconds,
    };
  }
}

const lengthOf = ({ fromMs, toMs }: Interval): number => toMs - fromMs;
