/** Checks that an incarnation's term never drops below one it has acted in, even across restarts. */
import type { Incarnation, Term } from '../base/ids.ts';
import { Violation } from './violation.ts';

export class TermsNeverFall {
  readonly #promised = new Map<Incarnation, Term>();

  /** Call when the member sends a binding message: a vote or an acknowledgement. */
  promised(directory: Incarnation, term: Term): void {
    const before = this.#promised.get(directory);
    if (before === undefined || term > before) this.#promised.set(directory, term);
  }

  observe(directory: Incarnation, term: Term): void {
    const promised = this.#promised.get(directory);
    if (promised === undefined || term >= promised) return;
    throw new Violation(
      'terms never fall',
      `incarnation ${directory.toString(16)} is in term ${term} after a vote or acknowledgement in term ${promised}`,
    );
  }
}
