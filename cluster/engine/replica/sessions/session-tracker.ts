/**
 * Tracks session expiry on the leader, like ZooKeeper's SessionTrackerImpl. It counts the running time, so a
 * suspended process expires no sessions on resuming. A new leader grants every session a full timeout.
 * `session-lease.ts` relies on both, and explains why.
 */
import { assert } from '#base/assert.ts';
import type { SessionId } from '#base/ids.ts';
import type { RunningTime } from './running-time.ts';

interface Deadline {
  readonly timeoutMs: number;
  atMs: number;
  closing: boolean;
}

export class SessionTracker {
  readonly #time: Pick<RunningTime, 'nowMs'>;
  readonly #deadlines = new Map<SessionId, Deadline>();

  constructor(time: Pick<RunningTime, 'nowMs'>) {
    this.#time = time;
  }

  reset(sessions: Iterable<{ readonly id: SessionId; readonly timeoutMs: number }>): void {
    this.#deadlines.clear();
    for (const session of sessions) this.opened(session.id, session.timeoutMs);
  }

  opened(id: SessionId, timeoutMs: number): void {
    this.#deadlines.set(id, { timeoutMs, atMs: this.#time.nowMs + timeoutMs, closing: false });
  }

  closed(id: SessionId): void {
    this.#deadlines.delete(id);
  }

  /** Extends the deadline. Returns false if the session is unknown, or if its expiry has already been proposed. */
  touch(id: SessionId): boolean {
    const deadline = this.#deadlines.get(id);
    if (deadline === undefined || deadline.closing) return false;
    deadline.atMs = this.#time.nowMs + deadline.timeoutMs;
    return true;
  }

  /** Returns 0 for an unknown session. */
  timeLeftMs(id: SessionId): number {
    return Math.max(0, Math.round((this.#deadlines.get(id)?.atMs ?? 0) - this.#time.nowMs));
  }

  /** An untracked session would never expire. Only the simulator calls this, on the leader. */
  checkInvariants(sessions: readonly { readonly id: SessionId }[]): void {
    for (const { id } of sessions) assert(this.#deadlines.has(id), 'a session has no deadline', { id });
    assert(this.#deadlines.size === sessions.length, 'a closed session has a deadline');
  }

  /** Returns each expired session only once. */
  takeExpired(): readonly SessionId[] {
    const expired: SessionId[] = [];
    const { nowMs } = this.#time;
    for (const [id, deadline] of this.#deadlines) {
      if (deadline.closing || deadline.atMs > nowMs) continue;
      deadline.closing = true;
      expired.push(id);
    }
    return expired;
  }
}
