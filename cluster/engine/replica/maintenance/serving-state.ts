/**
 * Decides whether this member serves clients, which requires a leader that commits its commands. Unlike
 * ZooKeeper, it keeps serving for a grace period, so an election does not disconnect clients. A session that
 * could expire within that period is disconnected earlier, by its lease (`sessions/session-lease.ts`).
 */

/** The maximum grace period. A low minimum session timeout shortens it. */
export const leaderlessGraceMs = 3_000;
/** A client with the shortest session has this long to reach another member. */
const sessionMarginMs = 1_000;

export class ServingState {
  readonly #tickMs: number;
  readonly #shortestSessionMs: () => number;
  #stalledMs = leaderlessGraceMs + 1;
  /** Like `#stalledMs`, but starts at zero to allow for an election at startup. */
  #leaderlessMs = 0;

  constructor(options: {
    readonly tickMs: number;
    readonly shortestSessionMs: () => number;
  }) {
    this.#tickMs = options.tickMs;
    this.#shortestSessionMs = options.shortestSessionMs;
  }

  get serving(): boolean {
    return this.#stalledMs <= this.graceMs;
  }

  /** True once the grace period has passed without a working leader. */
  get leaderless(): boolean {
    return this.#leaderlessMs > this.graceMs;
  }

  get graceMs(): number {
    return Math.min(leaderlessGraceMs, this.#shortestSessionMs() - sessionMarginMs);
  }

  /** Time without a working leader. */
  get stalledMs(): number {
    return this.#stalledMs;
  }

  /** Returns whether serving began or ended on this tick. `elapsedMs` is the running time since the previous one. */
  tick(
    leader: {
      readonly connected: boolean;
      readonly stalledTicks: number;
    },
    elapsedMs: number,
  ): 'began' | 'ended' | 'unchanged' {
    const before = this.serving;
    const working = leader.connected && leader.stalledTicks * this.#tickMs <= this.graceMs;
    this.#stalledMs = working ? 0 : this.#stalledMs + elapsedMs;
    this.#leaderlessMs = working ? 0 : this.#leaderlessMs + elapsedMs;
    if (before === this.serving) return 'unchanged';
    return before ? 'ended' : 'began';
  }
}
