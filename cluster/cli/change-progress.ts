/** Prints the progress of a membership change, one line per step. */
import type { ChangeStep, EnsembleChange } from '../api/changes.ts';
import { cutText, progressText, stepText } from './change-words.ts';
import { type Format, printLine } from './outcome.ts';

/** Minimum interval between progress lines within a step. */
const progressMs = 1_000;

export class ChangeProgress {
  readonly format: Format;
  /** Steps not printed yet. A step can finish between two polls. */
  readonly #steps: ChangeStep[];
  #shownMs = 0;
  #shown = '';

  constructor(steps: readonly ChangeStep[], format: Format) {
    this.format = format;
    this.#steps = [...steps];
  }

  /** Prints what changed since the last poll. */
  show(change: EnsembleChange): void {
    if (this.format === 'json') return;
    const { step, state, progress } = change;
    const reached = state === 'done' ? this.#steps.length : this.#steps.indexOf(step) + 1;
    for (const passed of this.#steps.splice(0, reached)) printLine(`  ${stepText(passed)}`);
    if (progress === null || state !== 'running') return;
    const text = `${progressText(progress)}${cutText(change)}`;
    const nowMs = performance.now();
    if (text === this.#shown || nowMs - this.#shownMs < progressMs) return;
    this.#shown = text;
    this.#shownMs = nowMs;
    printLine(`    ${text}`);
  }
}
