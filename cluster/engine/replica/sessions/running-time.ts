/**
 * The time for which this process has been running. A busy computer delivers ticks late, so counting them would
 * stretch every timeout. The clock alone would include a suspension, during which no client can be heard.
 */
import type { Clock } from '#engine/ports/clock.ts';

/**
 * A longer gap between two ticks counts only for this much. A client pings after a third of its timeout, and its
 * member forwards that within 100 ms, so one gap cannot expire even a session of two seconds.
 */
export const gapMsMax = 500;

export class RunningTime {
  readonly #clock: Pick<Clock, 'monotonicMs'>;
  #tickedAtMs: number;
  #totalMs = 0;

  constructor(clock: Pick<Clock, 'monotonicMs'>) {
    this.#clock = clock;
    this.#tickedAtMs = clock.monotonicMs();
  }

  get nowMs(): number {
    return this.#totalMs + Math.min(this.#clock.monotonicMs() - this.#tickedAtMs, gapMsMax);
  }

  /** Returns the running time since the previous tick. */
  tick(): number {
    const atMs = this.#clock.monotonicMs();
    const elapsedMs = Math.min(atMs - this.#tickedAtMs, gapMsMax);
    this.#tickedAtMs = atMs;
    this.#totalMs += elapsedMs;
    return elapsedMs;
  }
}
