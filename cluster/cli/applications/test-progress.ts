/** Tells on standard error how long `muster test` should take, which rounds have ended, and what it is waiting for. */

import { escapeControls } from '#base/command-text.ts';
import { durationText } from '#base/duration-text.ts';
import type { CommandTestOptions } from '#features/practice/application-test/command-test.ts';
import type { CommandRound } from '#features/practice/application-test/round-result.ts';
import type { Task } from '#features/practice/application-test/round-runner.ts';
import { controlName } from '#features/practice/application-test/rules/rounds.ts';
import { countText } from '../shared/count-text.ts';
import { printError, showStatus } from '../shared/outcome.ts';
import { shown } from '../shared/wording.ts';
import { textWidth } from '../shared/wrap.ts';
import { statusText } from './test-result.ts';

const refreshMs = 500;
/** In a log, a round gets a line each time that it has run for this long. */
const logPeriodMs = 20_000;
const estimateStepMs = 5_000;
/** A test that takes longer than this gets the advice on speed. */
const longTestMs = 180_000;

export class TestProgress {
  readonly #jobs: number;
  readonly #timer: NodeJS.Timeout;
  readonly #seen = new WeakMap<Task, { readonly sinceMs: number; lines: number }>();
  #finished = 0;
  #total = 0;

  constructor(jobs: number, tasks: () => Iterable<Task>) {
    this.#jobs = jobs;
    this.#timer = setInterval(() => this.#showWaits([...tasks()]), refreshMs);
    if (!process.stderr.isTTY) printError(`[1] ${controlName}: No fault…`);
  }

  readonly onPlan: CommandTestOptions<unknown>['onPlan'] = ({ rounds, durationMs }) => {
    this.#finished = 1;
    this.#total = rounds + 1;
    if (rounds === 0) return;
    const duration = durationText(Math.ceil(durationMs / estimateStepMs) * estimateStepMs);
    const jobs = this.#jobs === 1 ? '' : `, up to ${this.#jobs} at a time,`;
    printError(
      `${countText(rounds, 'round')}${jobs} should take about ${shown(duration)}, or longer if one fails or the machine is busy.`,
    );
    if (durationMs > longTestMs && this.#jobs === 1)
      printError('--jobs and --max-session-timeout make the test faster.');
  };

  readonly onResult = (round: CommandRound): void => {
    if (round.name !== controlName) this.#finished += 1;
    const position = round.name === controlName ? '[1]' : `[${this.#finished}/${this.#total}]`;
    printError(`${position} ${round.name}: ${statusText(round)} (${shown(durationText(round.durationMs))})`);
  };

  close(): void {
    clearInterval(this.#timer);
    showStatus(null);
  }

  #showWaits(tasks: readonly Task[]): void {
    const nowMs = performance.now();
    const lines = tasks.map((task) => {
      const seen = this.#seen.get(task) ?? { sinceMs: nowMs, lines: 0 };
      this.#seen.set(task, seen);
      const elapsedMs = nowMs - seen.sinceMs;
      const line = `${task.name}, ${Math.round(elapsedMs / 1_000)} s: ${shown(task.waitingFor() ?? '')}`;
      if (!process.stderr.isTTY && elapsedMs >= (seen.lines + 1) * logPeriodMs) {
        seen.lines += 1;
        printError(`  ${line}`);
      }
      return line;
    });
    // A terminal shows the round that has run longest.
    const others = lines.length > 1 ? `(${lines.length} running) ` : '';
    showStatus(lines[0] === undefined ? null : escapeControls(others + lines[0]).slice(0, textWidth() - 1));
  }
}
