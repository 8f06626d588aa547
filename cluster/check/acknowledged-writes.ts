/**
 * Checks that no acknowledged write is lost, none is applied twice and none appears without being sent. Each
 * write has a unique serial. A write without a response may be applied at most once.
 */
import { Violation } from './violation.ts';

type Fate = 'tried' | 'acknowledged' | 'refused';

export class AcknowledgedWrites {
  readonly #writes = new Map<string, Fate>();

  tried(serial: string): void {
    if (this.#writes.has(serial)) throw new Violation('unique serials', `${serial} was already used`);
    this.#writes.set(serial, 'tried');
  }

  acknowledged(serial: string): void {
    this.#writes.set(serial, 'acknowledged');
  }

  /** The ensemble returned an error, so the write must be absent. */
  refused(serial: string): void {
    this.#writes.set(serial, 'refused');
  }

  /** A forced recovery may have discarded the write, even if it was acknowledged. */
  mayBeLost(serial: string): void {
    if (this.#writes.get(serial) === 'acknowledged') this.#writes.set(serial, 'tried');
  }

  get counts(): { readonly tried: number; readonly acknowledged: number } {
    let acknowledged = 0;
    for (const fate of this.#writes.values()) if (fate === 'acknowledged') acknowledged += 1;
    return { tried: this.#writes.size, acknowledged };
  }

  /** Checks the serials in one member's final state, given in any order. */
  verify(member: string, found: Iterable<string>): void {
    const times = new Map<string, number>();
    for (const serial of found) times.set(serial, (times.get(serial) ?? 0) + 1);
    for (const [serial, count] of times) {
      const fate = this.#writes.get(serial);
      if (fate === undefined) throw new Violation('no phantom', `${serial} on ${member} was never written`);
      if (fate === 'refused') throw new Violation('no phantom', `${serial} is on ${member} but was rejected`);
      if (count > 1) throw new Violation('exactly once', `${serial} appears ${count} times on ${member}`);
    }
    for (const [serial, fate] of this.#writes) {
      if (fate === 'acknowledged' && !times.has(serial)) {
        throw new Violation('no acknowledged write is lost', `${serial} is missing on ${member}`);
      }
    }
  }
}
