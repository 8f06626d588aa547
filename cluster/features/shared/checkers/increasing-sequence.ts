/** Checks that the sequence numbers of sequential znodes strictly increase under each parent. */
import { Violation } from './violation.ts';

const numberDigits = 10;

export class IncreasingSequence {
  readonly #last = new Map<string, { readonly number: number; readonly path: string }>();

  /** Call in log order. */
  created(parent: string, path: string): void {
    const number = Number(path.slice(-numberDigits));
    const last = this.#last.get(parent);
    if (last !== undefined && number <= last.number) {
      throw new Violation('sequence rises', `${path} was created after ${last.path}`);
    }
    this.#last.set(parent, { number, path });
  }
}
