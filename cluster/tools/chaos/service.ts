/** Tracks write availability as seen by the workload, overall and while a quorum is fault-free. */
import type { WorkloadSecond } from '../../api/workload.ts';

interface Span {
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

export class ServiceClock {
  readonly #nowMs: () => number;
  readonly #startedMs: number;
  /** Intervals with a fault-free quorum. The last one may be open-ended. */
  readonly #peace: { readonly fromMs: number; toMs: number }[];
  #longest: Span = { fromMs: 0, toMs: 0 };
  #longestInPeaceMs = 0;
  #served = 0;
  #seconds = 0;

  /** `nowMs` must return wall-clock time, to match the workload's timestamps. */
  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
    this.#startedMs = nowMs();
    this.#longest = { fromMs: this.#startedMs, toMs: this.#startedMs };
    this.#peace = [{ fromMs: this.#startedMs, toMs: Number.POSITIVE_INFINITY }];
  }

  majority(is: 'undisturbed' | 'disturbed'): void {
    const last = this.#peace.at(-1);
    const isPeace = last?.toMs === Number.POSITIVE_INFINITY;
    if (is === 'undisturbed' && !isPeace)
      this.#peace.push({ fromMs: this.#nowMs(), toMs: Number.POSITIVE_INFINITY });
    if (is === 'disturbed' && isPeace && last !== undefined) last.toMs = this.#nowMs();
  }

  felt({ writes, gap }: Pick<WorkloadSecond, 'writes' | 'gap'>): void {
    this.#seconds += 1;
    if (writes.ok > 0) this.#served += 1;
    if (lengthOf(gap) > lengthOf(this.#longest)) this.#longest = gap;
    for (const { fromMs, toMs } of this.#peace) {
      const shared = { fromMs: Math.max(fromMs, gap.fromMs), toMs: Math.min(toMs, gap.toMs) };
      this.#longestInPeaceMs = Math.max(this.#longestInPeaceMs, lengthOf(shared));
    }
  }

  availability(): Availability {
    return {
      longestGapMs: lengthOf(this.#longest),
      longestGapAtMs: this.#longest.fromMs - this.#startedMs,
      longestGapWithMajorityMs: this.#longestInPeaceMs,
      servedSeconds: this.#served,
      seconds: this.#seconds,
    };
  }
}

const lengthOf = ({ fromMs, toMs }: Span): number => toMs - fromMs;
