/**
 * Whether this member can serve clients: a leader takes its commands and they get done. For a grace
 * period after the leader is lost the answer stays yes, so that an election costs clients a pause
 * and no connection (ZooKeeper drops its clients at once).
 */
import type { Clock } from '../../ports/clock.ts';

/** At most. */
export const leaderlessGraceMs = 3_000;
/** Clients are gone this long before another leader could end the shortest session. */
const sessionMarginMs = 1_000;
/** A busy machine delays ticks, and time counts all the same; what is longer than this many was sleep. */
const ticksLateMax = 10;

export class Service {
  readonly #tickMs: number;
  readonly #clock: Pick<Clock, 'monotonicMs'>;
  readonly #shortestSessionMs: () => number;
  #tickedMs: number;
  #stalledMs = leaderlessGraceMs + 1;
  /** As `#stalledMs`, but a start begins at nothing: an election may be under way. */
  #leaderlessMs = 0;

  constructor(options: {
    readonly tickMs: number;
    readonly clock: Pick<Clock, 'monotonicMs'>;
    readonly shortestSessionMs: () => number;
  }) {
    this.#tickMs = options.tickMs;
    this.#clock = options.clock;
    this.#tickedMs = options.clock.monotonicMs();
    this.#shortestSessionMs = options.shortestSessionMs;
  }

  get serving(): boolean {
    return this.#stalledMs <= this.graceMs;
  }

  /** False as well while a member that just started may still find a leader. */
  get leaderless(): boolean {
    return this.#leaderlessMs > this.graceMs;
  }

  /** Longest time without a working leader before clients are sent away. */
  get graceMs(): number {
    return Math.min(leaderlessGraceMs, this.#shortestSessionMs() - sessionMarginMs);
  }

  /** Milliseconds since the leader last worked for this member; 0 while it does. */
  get stalledMs(): number {
    return this.#stalledMs;
  }

  /** One tick went by. Says whether serving began or ended with it. */
  tick(path: {
    readonly connected: boolean;
    readonly stalledTicks: number;
  }): 'began' | 'ended' | 'unchanged' {
    const before = this.serving;
    const working = path.connected && path.stalledTicks * this.#tickMs <= this.graceMs;
    const passedMs = this.#passedMs();
    this.#stalledMs = working ? 0 : this.#stalledMs + passedMs;
    this.#leaderlessMs = working ? 0 : this.#leaderlessMs + passedMs;
    if (before === this.serving) return 'unchanged';
    return before ? 'ended' : 'began';
  }

  /** Since the last tick. */
  #passedMs(): number {
    const beforeMs = this.#tickedMs;
    this.#tickedMs = this.#clock.monotonicMs();
    return Math.min(this.#tickedMs - beforeMs, ticksLateMax * this.#tickMs);
  }
}
