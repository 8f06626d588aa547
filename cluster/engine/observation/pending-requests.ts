/** The requests of one connection that have no reply yet, and the time for which its client has waited. */

import { type ConnectionReport, notableWaitMs, type WaitStart } from './traffic-report.ts';

/** The packet is `bytes[start..end)`, in the chunk in which it arrived. */
export interface PendingRequest {
  readonly arrival: WaitStart;
  /** When it was read, on the machine's monotonic clock. The requests of one chunk share the object. */
  readonly received: { readonly atMs: number };
  /** Its length, which exceeds that of the packet if it is very large. */
  readonly size: number;
  readonly bytes: Uint8Array;
  readonly start: number;
  readonly end: number;
  next: PendingRequest | null;
}

/**
 * A linked list in the order of arrival, which is also the order of the replies. Its two ends are null together. Flow
 * control limits its length.
 */
export class PendingRequests {
  #oldest: PendingRequest | null = null;
  #newest: PendingRequest | null = null;
  /** The longest wait that has ended since `takeWait`. It is never shorter than `notableWaitMs`. */
  #waited: ConnectionReport['waited'] = null;

  get oldest(): PendingRequest | null {
    return this.#oldest;
  }

  add(request: PendingRequest): void {
    if (this.#newest === null) this.#oldest = request;
    else this.#newest.next = request;
    this.#newest = request;
  }

  /** Removes `request`, which must be the oldest. Returns whether its wait is the longest one to report. */
  answer(request: PendingRequest, clock: { nowMs(): number }): boolean {
    const { arrival, next } = request;
    this.#oldest = next;
    if (next === null) this.#newest = null;
    // A finished request in the old generation would otherwise keep all later ones alive until a full collection.
    request.next = null;
    // Of the requests that arrived together, the last one has waited longest.
    if (next?.arrival === arrival) return false;
    const toMs = clock.nowMs();
    const longestMs = this.#waited === null ? notableWaitMs : this.#waited.toMs - this.#waited.fromMs;
    if (toMs - arrival.fromMs < longestMs) return false;
    this.#waited = { ...arrival, toMs };
    return true;
  }

  takeWait(): ConnectionReport['waited'] {
    const waited = this.#waited;
    this.#waited = null;
    return waited;
  }
}
