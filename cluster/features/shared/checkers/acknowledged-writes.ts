/**
 * Checks that no acknowledged write is lost, none is applied twice and none appears without being sent. Each
 * write has a unique serial. A write without a response may be applied at most once.
 */
import { Violation } from './violation.ts';

type WriteStatus = 'tried' | 'acknowledged' | 'refused';

export class AcknowledgedWrites {
  readonly #writes = new Map<string, WriteStatus>();

  tried(serial: string): void {
    if (this.#writes.has(serial)) throw new Violation('unique serials', `${serial} was already used`);
    this.#writes.set(serial, 'tried');
  }

  acknowledged(serial: string): void {
    this.#writes.set(serial, 'acknowledged');
  }

  /** The ensemble returned an error, so the write must be absent. */
  rejected(serial: string): void {
    this.#writes.set(serial, 'refused');
  }

  /** A forced recovery may have discarded the write, even if it was acknowledged. */
  allowLoss(serial: string): void {
    if (this.#writes.get(serial) === 'acknowledged') this.#writes.set(serial, 'tried');
  }

  get counts(): { readonly tried: number; readonly acknowledged: number } {
    let acknowledged = 0;
    for (const status of this.#writes.values()) if (status === 'acknowledged') acknowledged += 1;
    return { tried: this.#writes.size, acknowledged };
  }

  /** Checks the serials in one member's final state, given in any order. */
  verify(member: string, found: Iterable<string>): void {
    const occurrences = new Map<string, number>();
    for (const serial of found) occurrences.set(serial, (occurrences.get(serial) ?? 0) + 1);
    for (const [serial, count] of occurrences) {
      const status = this.#writes.get(serial);
      if (status === undefined) throw new Violation('no phantom', `${serial} on ${member} was never written`);
      if (status === 'refused')
        throw new Violation('no phantom', `${serial} is on ${member} but was rejected`);
      if (count > 1) throw new Violation('exactly once', `${serial} appears ${count} times on ${member}`);
    }
    for (const [serial, status] of this.#writes) {
      if (status === 'acknowledged' && !occurrences.has(serial)) {
        throw new Violation('no acknowledged write is lost', `${serial} is missing on ${member}`);
      }
    }
  }
}
