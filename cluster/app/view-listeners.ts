/**
 * Who wants to know of each change of the ensemble. All who are told of one change see one view: to judge the health of
 * an ensemble is most of the work of showing it.
 */
import type { EnsembleView } from '../api/ensemble.ts';
import type { Stop } from '../base/scope.ts';

export class ViewListeners {
  readonly #listeners = new Set<() => void>();
  #view: EnsembleView | null = null;

  /** What they see while they are told; null: nobody is told now. */
  get view(): EnsembleView | null {
    return this.#view;
  }

  add(listener: () => void): Stop {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  tell(view: EnsembleView): void {
    this.#view = view;
    try {
      for (const listener of this.#listeners) listener();
    } finally {
      this.#view = null;
    }
  }

  clear(): void {
    this.#listeners.clear();
  }
}
