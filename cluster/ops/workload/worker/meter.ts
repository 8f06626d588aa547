/** Per-second client statistics: outcomes, latencies and gaps between acknowledged writes. */
import type { WorkloadSecond, WorkloadView } from '../../../api/workload.ts';

/** `refused` is an error response such as BadVersion. `failed` means that the request was not executed. */
export type Ending = 'done' | 'refused' | 'failed' | 'unknown';

class Tally {
  #ok = 0;
  #failed = 0;
  #unknown = 0;
  readonly #tookMs: number[] = [];
  readonly #deadlineMs: number;

  constructor(deadlineMs: number) {
    this.#deadlineMs = deadlineMs;
  }

  add(ending: Ending, tookMs: number): void {
    if (ending === 'failed') this.#failed += 1;
    else if (ending === 'unknown') this.#unknown += 1;
    else this.#ok += 1;
    const isAnswered = ending === 'done' || ending === 'refused';
    // Failures count as at least the deadline. Omitting them would improve the percentiles during an outage.
    this.#tookMs.push(isAnswered ? tookMs : Math.max(tookMs, this.#deadlineMs));
  }

  figures(): WorkloadSecond['writes'] {
    const sorted = this.#tookMs.sort((a, b) => a - b);
    const at = (share: number) => sorted[Math.ceil(sorted.length * share) - 1] ?? null;
    const spread = { p50Ms: at(0.5), p99Ms: at(0.99), p999Ms: at(0.999) };
    return { ok: this.#ok, failed: this.#failed, unknown: this.#unknown, ...spread };
  }
}

export class Meter {
  readonly #nowMs: () => number;
  readonly #deadlineMs: number;
  readonly #totals = { acknowledged: 0, unknown: 0, refused: 0, failed: 0, reads: 0 };
  #writes: Tally;
  #reads: Tally;
  #expired = 0;
  #skipped = 0;
  #beganMs: number;
  #acknowledgedMs: number;
  #gap: WorkloadSecond['gap'];

  /** `nowMs` must be a monotonic wall clock. `deadlineMs` is the timeout per operation. */
  constructor({ nowMs, deadlineMs }: { readonly nowMs: () => number; readonly deadlineMs: number }) {
    this.#nowMs = nowMs;
    this.#deadlineMs = deadlineMs;
    this.#writes = new Tally(deadlineMs);
    this.#reads = new Tally(deadlineMs);
    this.#beganMs = nowMs();
    this.#acknowledgedMs = this.#beganMs;
    this.#gap = { fromMs: this.#beganMs, toMs: this.#beganMs };
  }

  get totals(): WorkloadView['totals'] {
    return { ...this.#totals };
  }

  read(ending: Ending, tookMs: number): void {
    this.#reads.add(ending, tookMs);
    this.#totals.reads += 1;
  }

  wrote(ending: Ending, tookMs: number): void {
    this.#writes.add(ending, tookMs);
    if (ending === 'failed') this.#totals.failed += 1;
    if (ending === 'unknown') this.#totals.unknown += 1;
    else if (ending !== 'done') this.#totals.refused += 1;
    else {
      this.#totals.acknowledged += 1;
      this.#lookAtGap();
      this.#acknowledgedMs = this.#nowMs();
    }
  }

  sessionExpired(): void {
    this.#expired += 1;
  }

  /** Counts operations that were due but never started. */
  skipped(count: number): void {
    this.#skipped += count;
  }

  /** Returns the statistics since the last call and resets them. */
  nextSecond(probe: WorkloadSecond['probe']): WorkloadSecond {
    this.#lookAtGap();
    const second: WorkloadSecond = {
      atMs: Math.round(this.#beganMs),
      writes: this.#writes.figures(),
      reads: this.#reads.figures(),
      probe,
      expiredSessions: this.#expired,
      skipped: this.#skipped,
      gap: { fromMs: Math.round(this.#gap.fromMs), toMs: Math.round(this.#gap.toMs) },
    };
    this.#writes = new Tally(this.#deadlineMs);
    this.#reads = new Tally(this.#deadlineMs);
    this.#expired = 0;
    this.#skipped = 0;
    this.#beganMs = this.#nowMs();
    this.#gap = { fromMs: this.#acknowledgedMs, toMs: this.#acknowledgedMs };
    return second;
  }

  #lookAtGap(): void {
    const toMs = this.#nowMs();
    if (toMs - this.#acknowledgedMs > this.#gap.toMs - this.#gap.fromMs)
      this.#gap = { fromMs: this.#acknowledgedMs, toMs };
  }
}
