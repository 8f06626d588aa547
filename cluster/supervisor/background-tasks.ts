/**
 * Work that nobody waits for, such as a look at the ensemble after each change. Should it fail, that is told: as an
 * unhandled error it would end the supervisor, and every member with it.
 */

import { errorText } from '../base/i18n/error.ts';
import type { NewEvent } from './timeline.ts';

/** What fails at every look is told once in this time. */
const repeatAfterMs = 60_000;

export class BackgroundTasks {
  readonly #event: (event: NewEvent) => void;
  #last = { problem: '', atMs: Number.NEGATIVE_INFINITY };

  constructor(event: (event: NewEvent) => void) {
    this.#event = event;
  }

  /** Settles when it is over, however it ends. */
  async run(act: () => unknown): Promise<void> {
    try {
      await act();
    } catch (failure) {
      this.report(failure);
    }
  }

  report(failure: unknown): void {
    const problem = errorText(failure);
    const atMs = performance.now();
    if (String(problem) === this.#last.problem && atMs - this.#last.atMs < repeatAfterMs) return;
    this.#last = { problem: String(problem), atMs };
    this.#event({ kind: 'defectFound', level: 'error', member: null, facts: { problem } });
  }
}
