/** Finds the leader from the polls of all servers, because a follower does not report its leader's id. */

interface ServerState {
  /** As in `srvr`; null if the server is not serving requests. */
  readonly mode: string | null;
  readonly epoch: number;
  readonly atMs: number;
  /** False with `leaderServes=no`, under which `srvr` does not distinguish a leader from a server without one. */
  readonly servesAsLeader: boolean;
}

const stateAgeMsMax = 1_500;

export class Leadership {
  readonly #running = new Map<number, ServerState>();
  #latest: { readonly epoch: number; readonly leader: number } | null = null;

  /** Returns the leader that the server follows or is; null if it has none or the leader is not known yet. */
  record(id: number, state: ServerState): number | null {
    const { mode, epoch } = state;
    this.#running.set(id, state);
    if (mode === 'leader' || (mode === null && this.#leadsWithoutServing(id, state)))
      this.#latest = { epoch, leader: id };
    else if (mode === null) return null;
    if (this.#latest?.epoch === epoch) return this.#latest.leader;
    // Servers with different server lists can have a leader each.
    return (
      [...this.#running].find(([, other]) => other.mode === 'leader' && other.epoch === epoch)?.[0] ?? null
    );
  }

  serverExited(id: number): void {
    this.#running.delete(id);
  }

  /** A serving follower has a leader. If no other running server can be that leader, it is this one. */
  #leadsWithoutServing(id: number, { epoch, atMs, servesAsLeader }: ServerState): boolean {
    const modes = [...this.#running].flatMap(([other, state]) =>
      other === id ? [] : [state.epoch === epoch && atMs - state.atMs < stateAgeMsMax ? state.mode : null],
    );
    if (servesAsLeader || !modes.includes('follower')) return false;
    return this.#latest?.epoch === epoch ? this.#latest.leader === id : !modes.includes(null);
  }
}
