/** Builds the record of a run from a script of what the application's sessions hold and send. */

import type { RequestKind, TracedRequest } from '#engine/observation/traced-requests.ts';
import { watchBits } from '#engine/observation/watched-paths.ts';
import { compare } from '../rules/comparison.ts';
import { type Expectation, expectationOf } from '../rules/expectation.ts';
import { KnownNames } from '../rules/names.ts';
import { RunRecord } from '../rules/run-record.ts';

export type Request = readonly [kind: RequestKind, path: string, details?: Partial<TracedRequest>];
export interface Session {
  /** The default is its position, from 1. */
  readonly id?: string;
  /** The default is 1, and null stands for an unknown one. */
  readonly instance?: number | null;
  readonly owns?: readonly string[];
  readonly watches?: readonly string[];
  readonly bits?: number;
  readonly sends?: readonly Request[];
  readonly isAway?: boolean;
}
/** The sessions of an application in each step of 250 ms. */
export type Script = (step: number) => readonly Session[];

export const startMs = 100_000;
const stepMs = 250;
export const endOf = ({ samples }: RunRecord) => samples.at(-1)?.atMs ?? 0;
export const sequential = (prefix: string, sequence: number) => prefix + String(sequence).padStart(10, '0');

export function record(script: Script, steps = 56): RunRecord {
  const run = new RunRecord(startMs);
  for (let step = 0; step < steps; step += 1) {
    const atMs = startMs + step * stepMs;
    const sessions = script(step).map((it, index) => {
      const { id, instance = 1, owns = [], watches = [], bits, sends = [], isAway } = it;
      const session = { id: id ?? String(index + 1), isTested: true };
      if (instance !== null) run.instances.set(session.id, instance);
      for (const [kind, path, details] of sends)
        run.addRequest({ kind, path, outcome: 'answered', checksum: 0, ...details }, session, atMs);
      const watched = new Map(watches.map((path) => [path, bits ?? watchBits.change]));
      return { ...session, isConnected: !isAway, timeoutMs: 6_000, ephemerals: owns, watched };
    });
    run.addSample(sessions, atMs);
  }
  return run;
}

export const endWith = (run: RunRecord, unusedWatches: readonly string[] = []) => ({
  atMs: endOf(run),
  isFinished: run.state.ends.length > 0,
  unusedWatches,
  reactions: [],
  hasReacted: () => true,
});
export const expectationFrom = (run: RunRecord) => expectationOf(run, endWith(run));
/** The run's first step counts as its time before the fault. */
export const periodOf = (expectation: Expectation, run: RunRecord) => ({
  fromMs: endOf(run) - 3_000,
  toMs: endOf(run),
  occurrences: 2,
  names: new KnownNames(expectation).addSample(
    [...run.uses.values()].filter(({ firstMs }) => firstMs === startMs),
  ),
});
export const findingsOf = (expectation: Expectation, run: RunRecord) =>
  compare(expectation, run, periodOf(expectation, run)).findings;

export function ended(run: RunRecord, code: number, isRestarted = false): RunRecord {
  run.addEnd({ instance: 1, atMs: endOf(run), code, signal: null, restart: isRestarted ? 'always' : null });
  return run;
}
