/** A FIFO queue that delivers each item after its delay, and never before an earlier item. */
import type { Stop } from '../base/scope.ts';
import type { Clock } from '../ports/clock.ts';

interface UnderWay {
  atMs: number;
  readonly deliver: () => void;
}

/** Timers overflow at about 24 days, so long waits are split. */
const sleepMaxMs = 3_600_000;

export class DelayLine {
  readonly #clock: Clock;
  readonly #underWay: UnderWay[] = [];
  #wake: Stop | null = null;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get isEmpty(): boolean {
    return this.#underWay.length === 0;
  }

  /** A null delay holds the item until `release`. */
  add(delayMs: number | null, deliver: () => void): void {
    const atMs = delayMs === null ? Number.POSITIVE_INFINITY : this.#clock.monotonicMs() + delayMs;
    this.#underWay.push({ atMs: Math.max(atMs, this.#underWay.at(-1)?.atMs ?? 0), deliver });
    if (this.#wake === null) this.#sleep();
  }

  /** Makes all queued items due now. */
  release(): void {
    for (const waiting of this.#underWay) waiting.atMs = 0;
    this.#sleep();
  }

  drop(): void {
    this.#underWay.length = 0;
    this.#sleep();
  }

  #sleep(): void {
    this.#wake?.();
    this.#wake = null;
    const next = this.#underWay[0];
    if (next === undefined || next.atMs === Number.POSITIVE_INFINITY) return;
    const waitMs = Math.min(sleepMaxMs, Math.max(0, next.atMs - this.#clock.monotonicMs()));
    this.#wake = this.#clock.after(waitMs, () => this.#deliver());
  }

  /** Dequeues one item at a time, so that items added by a callback stay behind those already due. */
  #deliver(): void {
    const nowMs = this.#clock.monotonicMs();
    for (let next = this.#underWay[0]; next !== undefined && next.atMs <= nowMs; next = this.#underWay[0]) {
      this.#underWay.shift();
      next.deliver();
    }
    this.#sleep();
  }
}
