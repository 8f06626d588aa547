/** Allows an expensive command once per period, like ZooKeeper's `server.RateLimiter`. */
import type { Clock } from '../../ports/clock.ts';
import type { Refusal } from './refusal.ts';

export class RateLimit {
  readonly #clock: Clock;
  readonly #periodMs: number;
  #begunMs = Number.NEGATIVE_INFINITY;

  constructor(options: { readonly clock: Clock; readonly periodMs: number }) {
    this.#clock = options.clock;
    this.#periodMs = options.periodMs;
  }

  /** Returns null and starts a new period if the command may run. */
  refusal(): Refusal | null {
    const nowMs = this.#clock.monotonicMs();
    const leftMs = this.#begunMs + this.#periodMs - nowMs;
    if (leftMs > 0)
      return { status: 429, error: `Too many requests: try again in ${Math.ceil(leftMs / 1_000)} s` };
    this.#begunMs = nowMs;
    return null;
  }
}
