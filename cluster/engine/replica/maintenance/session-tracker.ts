/**
 * Tracks session expiry on the leader, like ZooKeeper's SessionTrackerImpl. Time is counted in ticks, so a
 * paused process expires no sessions on resuming. A new leader grants every session a full timeout.
 */
import { assert } from '../../../base/assert.ts';
import type { SessionId } from '../../../base/ids.ts';

interface Deadline {
  readonly timeoutTicks: number;
  atTick: number;
  closing: boolean;
}

export class SessionTracker {
  readonly #tickMs: number;
  readonly #deadlines = new Map<SessionId, Deadline>();
  #now = 0;

  constructor(options: { readonly tickMs: number }) {
    this.#tickMs = options.tickMs;
  }

  reset(sessions: Iterable<{ readonly id: SessionId; readonly timeoutMs: number }>): void {
    this.#deadlines.clear();
    for (const session of sessions) this.opened(session.id, session.timeoutMs);
  }

  opened(id: SessionId, timeoutMs: number): void {
    const timeoutTicks = Math.ceil(timeoutMs / this.#tickMs);
    this.#deadlines.set(id, { timeoutTicks, atTick: this.#now + timeoutTicks, closing: false });
  }

  closed(id: SessionId): void {
    this.#deadlines.delete(id);
  }

  /** Extends the deadline. Cannot cancel an expiry that has already been proposed. */
  touch(id: SessionId): void {
    const deadline = this.#deadlines.get(id);
    if (deadline !== undefined) deadline.atTick = this.#now + deadline.timeoutTicks;
  }

  /** Returns 0 for an unknown session. */
  timeLeftMs(id: SessionId): number {
    return Math.max(0, (this.#deadlines.get(id)?.atTick ?? 0) - this.#now) * this.#tickMs;
  }

  tick(): void {
    this.#now += 1;
  }

  /** An untracked session would never expire. Only the simulator calls this, on the leader. */
  checkInvariants(sessions: readonly { readonly id: SessionId }[]): void {
    for (const { id } of sessions) assert(this.#deadlines.has(id), 'a session has no deadline', { id });
    assert(this.#deadlines.size === sessions.length, 'a closed session has a deadline');
  }

  /** Returns each expired session only once. */
  takeExpired(): readonly SessionId[] {
    const expired: SessionId[] = [];
    for (const [id, deadline] of this.#deadlines) {
      if (deadline.closing || deadline.atTick > this.#now) continue;
      deadline.closing = true;
      expired.push(id);
    }
    return expired;
  }
}
