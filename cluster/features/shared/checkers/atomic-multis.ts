/** Checks that each `multi` is atomic: either all of its serials are present or none. */
import { Violation } from './violation.ts';

export class AtomicMultis {
  readonly #multis: (readonly string[])[] = [];

  tried(serials: readonly string[]): void {
    this.#multis.push(serials);
  }

  /** Checks the serials in one member's final state. */
  verify(member: string, found: ReadonlySet<string>): void {
    for (const serials of this.#multis) {
      const present = serials.filter((serial) => found.has(serial)).length;
      if (present !== 0 && present !== serials.length) {
        throw new Violation('multi is atomic', `${present} of ${serials.join(', ')} are on ${member}`);
      }
    }
  }
}
