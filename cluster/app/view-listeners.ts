/**
 * Listeners for ensemble changes. They share one view per notification, because evaluating health is
 * expensive.
 */
import type { EnsembleView } from '../api/ensemble.ts';
import type { Stop } from '../base/scope.ts';

export class ViewListeners {
  readonly #listeners = new Set<() => void>();
  #view: EnsembleView | null = null;

  /** The shared view during a notification; otherwise null. */
  get view(): EnsembleView | null {
    return this.#view;
  }

  add(listener: () => void): Stop {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  notify(view: EnsembleView): void {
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
