/** Formats simulator results for the terminal. */
import { type FaultCounts, type FaultKind, faultKinds, noFaults } from '#verify/simulator/fault-kinds.ts';
import type { RunFailure, RunReport } from '#verify/simulator/outcome.ts';
import { replayArguments } from '#verify/simulator/shrink.ts';

/** A batch of at least this size must exercise every fault kind. */
const coverageRunsMin = 200;

export class Summary {
  #passed = 0;
  #virtualMs = 0;
  #elections = 0;
  #acknowledged = 0;
  /** Histories proved linearizable. In the other passing runs, the check was inconclusive. */
  #histories = 0;
  readonly #faults: FaultCounts = noFaults();
  readonly #failures: RunFailure[] = [];

  passed(report: RunReport): void {
    this.#passed += 1;
    this.#virtualMs += report.virtualMs;
    this.#elections += report.elections;
    this.#acknowledged += report.writes.acknowledged;
    if (report.history.verdict === 'ok') this.#histories += 1;
    this.#count(report.faults);
  }

  failed(failure: RunFailure): void {
    this.#failures.push(failure);
    this.#virtualMs += failure.virtualMs;
    this.#count(failure.faults);
  }

  /** Whether every run passed and fault coverage was sufficient. */
  get isSuccessful(): boolean {
    return this.#failures.length === 0 && this.#missing.length === 0;
  }

  text(seconds: number): string {
    const hours = this.#virtualMs / 3_600_000;
    const failed = this.#failures.map(({ request }) => request.seed).join(', ');
    const lines = [
      `${this.#passed} seeds passed, ${this.#failures.length} failed${failed === '' ? '' : `: ${failed}`}`,
      `${hours.toFixed(2)} simulated hours in ${seconds.toFixed(1)} s: ` +
        `${(hours / seconds).toFixed(4)} simulated hours a second (${Math.round((hours * 3_600) / seconds)} × real time)`,
      `${this.#elections} elections, ${this.#acknowledged} writes acknowledged, ` +
        `${this.#histories} of ${this.#passed} histories proved linearizable`,
      `faults: ${faultKinds.map((kind) => `${kind} ${this.#faults[kind]}`).join(', ')}`,
    ];
    if (this.#missing.length > 0) lines.push(`FAILED: never happened: ${this.#missing.join(', ')}`);
    return lines.join('\n');
  }

  get #missing(): readonly FaultKind[] {
    if (this.#passed + this.#failures.length < coverageRunsMin) return [];
    return faultKinds.filter((kind) => this.#faults[kind] === 0);
  }

  #count(faults: Readonly<FaultCounts>): void {
    for (const kind of faultKinds) this.#faults[kind] += faults[kind];
  }
}

export function describeReport({ seed, options, faults, frames, ...report }: RunReport): string {
  const faultCounts = faultKinds.filter((kind) => faults[kind] > 0).map((kind) => `${kind} ${faults[kind]}`);
  return [
    `seed ${seed}: ${options.members} members, ${options.clients} clients; ${faultCounts.length === 0 ? 'no faults' : faultCounts.join(', ')}`,
    `  frames lost ${frames.lost}, duplicated ${frames.doubled}, cut ${frames.cut}; ` +
      `${report.elections} elections, ${report.entries} entries, ` +
      `${report.writes.acknowledged} of ${report.writes.tried} writes acknowledged; ` +
      `trace ${report.traceHash} (${report.traceLines} lines)`,
  ].join('\n');
}

/** Includes the commands that reproduce the failure. */
export function describeFailure(failure: RunFailure, smallest: RunFailure, traceFile: string): string {
  return [
    `seed ${failure.request.seed} FAILED after ${(failure.virtualMs / 1_000).toFixed(2)} virtual s: ${failure.message}`,
    smallest.stack,
    `replay:    npm run sim -- ${replayArguments(failure.request)}`,
    `minimized: npm run sim -- ${replayArguments(smallest.request)}`,
    `minimized trace: ${traceFile}`,
  ].join('\n');
}
