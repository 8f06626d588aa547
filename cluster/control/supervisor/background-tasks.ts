/**
 * Runs tasks that are not awaited and reports their failures as events. An unhandled rejection would
 * terminate the supervisor and all members.
 */

import { errorText } from '#i18n/error.ts';
import type { NewEvent } from './event-history.ts';

/** A repeated error is reported at most once in this interval. */
const repeatAfterMs = 60_000;

export class BackgroundTasks {
  readonly #event: (event: NewEvent) => void;
  #last = { problem: '', atMs: Number.NEGATIVE_INFINITY };

  constructor(event: (event: NewEvent) => void) {
    this.#event = event;
  }

  /** Never rejects. */
  async run(task: () => unknown): Promise<void> {
    try {
      await task();
    } catch (failure) {
      this.report(failure);
    }
  }

  report(failure: unknown): void {
    const problem = errorText(failure);
    const atMs = performance.now();
    if (String(problem) === this.#last.problem && atMs - this.#last.atMs < repeatAfterMs) return;
    this.#last = { problem: String(problem), atMs };
    this.#event({ kind: 'internalError', level: 'error', member: null, facts: { problem } });
  }
}
