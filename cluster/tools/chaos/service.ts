/** How long writes were not served during a run, as the workload felt it, and how much of that no fault excuses. */
import type { WorkloadSecond } from '../../api/workload.ts';

interface Span {
  readonly fromMs: number;
  readonly toMs: number;
}

export interface Availability {
  /** Longest time between two acknowledged writes, milliseconds. */
  readonly longestGapMs: number;
  /** When it began, milliseconds after the start. */
  readonly longestGapAtMs: number;
  /** The longest while a majority was under no fault. */
  readonly longestGapWithMajorityMs: number;
  /** Seconds in which a write was acknowledged, of all. */
  readonly servedSeconds: number;
  readonly seconds: number;
}

export class ServiceClock {
  readonly #nowMs: () => number;
  readonly #startedMs: number;
  /** When a majority was under no fault; the last span may not have ended. */
  readonly #peace: { readonly fromMs: number; toMs: number }[];
  #longest: Span = { fromMs: 0, toMs: 0 };
  #longestInPeaceMs = 0;
  #served = 0;
  #seconds = 0;

  /** Begins now. `nowMs`: wall time, as the workload's. */
  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
    this.#startedMs = nowMs();
    this.#longest = { fromMs: this.#startedMs, toMs: this.#startedMs };
    this.#peace = [{ fromMs: this.#startedMs, toMs: Number.POSITIVE_INFINITY }];
  }

  /** Says whether a majority is under no fault from now on. */
  majority(is: 'undisturbed' | 'disturbed'): void {
    const last = this.#peace.at(-1);
    const isPeace = last?.toMs === Number.POSITIVE_INFINITY;
    if (is === 'undisturbed' && !isPeace)
      this.#peace.push({ fromMs: this.#nowMs(), toMs: Number.POSITIVE_INFINITY });
    if (is === 'disturbed' && isPeace && last !== undefined) last.toMs = this.#nowMs();
  }

  /** A second is over. */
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
