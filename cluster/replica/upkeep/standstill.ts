/**
 * Detects a stalled commit index. Clients cannot reconnect during a stall, so the leader suspends session
 * expiry and grants every session a full timeout afterwards.
 */
import type { ConsensusStatus } from '../../ports/consensus.ts';

export class Standstill {
  readonly #tickMs: number;
  readonly #graceMs: () => number;
  #commit = 0;
  #stillMs = 0;

  /** `graceMs` is how long a member keeps serving without progress. */
  constructor(options: { readonly tickMs: number; readonly graceMs: () => number }) {
    this.#tickMs = options.tickMs;
    this.#graceMs = options.graceMs;
  }

  get holds(): boolean {
    return this.#stillMs > this.#graceMs();
  }

  /** Returns whether a stall ended on this tick. */
  tick({ commit, last }: Pick<ConsensusStatus, 'commit' | 'last'>): 'ended' | 'unchanged' {
    const held = this.holds;
    const waits = commit < last && commit === this.#commit;
    this.#commit = commit;
    this.#stillMs = waits ? this.#stillMs + this.#tickMs : 0;
    return held && !this.holds ? 'ended' : 'unchanged';
  }
}
