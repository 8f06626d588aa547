/**
 * Decides for how long a member may keep a session's connection open.
 *
 * Invariant: a client is disconnected before any leader can expire its session. Otherwise it would hold a lock that
 * another client already has, because its member answers pings without asking the leader.
 *
 * The argument, for a session with the timeout T:
 *
 * 1. The member sends the leader a `touch` at the time t, and repeats it until the leader confirms it.
 * 2. That leader has then moved the session's deadline to at least t + T (`session-tracker.ts`).
 * 3. It confirms only after a quorum has reported, later than t, that it knows no newer term (`touch-service.ts`).
 *    So any newer leader is elected after t, and it grants every session a full timeout from its election.
 * 4. No leader can therefore expire the session before t + T. The committed entry that opens or resumes the session
 *    proves the same for the time at which it was submitted.
 * 5. The member closes the connection at t + T - `marginMs`, if it has heard the client since t. A client that has
 *    been silent since t needs no notice, because it gives up by itself after two thirds of T.
 *
 * Both halves read the monotonic clock, and neither counts ticks. The leader leaves out the time for which it was
 * suspended (`running-time.ts`), which can only delay an expiry. The member leaves out nothing. Nothing depends on
 * the election timeout, on check-quorum, on the delay of a message or on the grace period of `serving-state.ts`.
 *
 * A client pings after T / 3, so it stays connected without a leader for at least 2 T / 3 - `marginMs` - 100 ms.
 *
 * A read-only connection has no lease, so `handshake.ts` refuses it to a session that owns an ephemeral znode.
 *
 * The argument does not cover these cases:
 *
 * - A member that does not run for longer than `gapMsMax` cannot close a connection in time. Its client gives up two
 *   thirds of T after the last reply, which is up to that long after the expiry if the member was cut off before.
 * - A client that is suspended, or that the closing of its connection does not reach, learns of it late.
 * - A client that sends nothing for two thirds of T, and stays connected, is served for up to `confirmationMs` more.
 * - A forced recovery or a restore ends sessions whatever their deadlines are.
 *
 * An application that must be safe in these cases too needs a fencing token, such as the zxid of its lock's znode.
 */
import type { SessionId } from '#base/ids.ts';
import { gapMsMax } from './running-time.ts';

/** How often leases and deadlines are checked. */
export const sessionCheckPeriodMs = 100;
/** A check can be late by its period and by one gap between ticks. The rest lets the client notice. */
const marginMs = sessionCheckPeriodMs + gapMsMax + 100;
/** The requests of a busy client need no more than about two confirmations a second. */
const renewalAgeMs = 400;
/** The time that a touch always has for its confirmation, so that a late request alone closes no connection. */
const confirmationMs = 250;

export class SessionLease {
  readonly session: SessionId;
  readonly #timeoutMs: number;
  #confirmedAtMs: number;
  #wasActive = false;
  /** The first and the latest check that found activity which no confirmation covers. */
  #unconfirmed: { readonly firstMs: number; readonly latestMs: number } | null = null;

  /** `submittedAtMs` is when the member submitted the entry that opens or resumes the session. */
  constructor(options: {
    readonly session: SessionId;
    readonly timeoutMs: number;
    readonly submittedAtMs: number;
  }) {
    this.session = options.session;
    this.#timeoutMs = options.timeoutMs;
    this.#confirmedAtMs = options.submittedAtMs;
  }

  /** Whether the leader may not know of the client's latest request. */
  get hasUnconfirmedActivity(): boolean {
    return this.#wasActive || this.#unconfirmed !== null;
  }

  markActive(): void {
    this.#wasActive = true;
  }

  /** `renew` asks for a touch, and `lapsed` for closing the connection. */
  check(nowMs: number): 'valid' | 'renew' | 'lapsed' {
    if (this.#wasActive)
      this.#unconfirmed = { firstMs: this.#unconfirmed?.firstMs ?? nowMs, latestMs: nowMs };
    this.#wasActive = false;
    const ageMs = nowMs - this.#confirmedAtMs;
    if (this.#unconfirmed === null || ageMs < renewalAgeMs) return 'valid';
    const isOverdue = nowMs - this.#unconfirmed.firstMs >= confirmationMs;
    return isOverdue && ageMs >= this.#timeoutMs - marginMs ? 'lapsed' : 'renew';
  }

  confirm(sentAtMs: number): void {
    if (sentAtMs <= this.#confirmedAtMs) return;
    this.#confirmedAtMs = sentAtMs;
    if (this.#unconfirmed === null) return;
    const { firstMs, latestMs } = this.#unconfirmed;
    this.#unconfirmed = latestMs <= sentAtMs ? null : { firstMs: Math.max(firstMs, sentAtMs), latestMs };
  }
}
