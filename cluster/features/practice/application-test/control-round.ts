/** Observes the application without a fault, until it has shown what it holds and what it repeats. */

import { connectPlaceholder, type TestFinding } from '../../../api/faults/application-tests.ts';
import { durationText } from '../../../base/duration-text.ts';
import { fail, ok, type Result } from '../../../base/result.ts';
import { applicationTestMessages as messages } from '../../../i18n/messages/application-test.en.ts';
import type { Observation } from './observation.ts';
import { exitFinding } from './rules/comparison.ts';
import {
  type ControlEnd,
  expectationOf,
  hasEvidence,
  mayRepeat,
  observationMs,
} from './rules/expectation.ts';

/** An application that shows nothing in this time may still repeat something at long intervals. */
const idleObservationMs = 25_000;
/** An application that keeps changing is observed for this long. */
const controlMaxMs = 60_000;
/** The members report the last requests of a process within this time after its end. */
const lastReportMs = 500;

export interface ControlOptions {
  readonly connectTimeoutMs: number;
  /** The control lasts at least this long, counted from the first session. */
  readonly durationMinMs: number;
  /** A probe is evidence, even if the ensemble sees nothing to compare. */
  readonly hasProbe: boolean;
  /** No process of the application is running. */
  hasEnded(): boolean;
}

export async function observeControl(
  observation: Observation,
  options: ControlOptions,
): Promise<Result<Omit<ControlEnd, 'unusedWatches'>, readonly TestFinding[]>> {
  const { record } = observation;
  const crashes = () =>
    exitFinding(
      record.ends.filter(({ code }) => code !== 0),
      messages.controlExitAdvice,
    );
  const isOver = () => crashes().length > 0 || isFinished(observation, options);
  await observation.until(() => record.connectedAtMs !== null || isOver(), options.connectTimeoutMs);
  const { connectedAtMs } = record;
  if (connectedAtMs === null) {
    const duration = durationText(options.connectTimeoutMs);
    const text = isOver() ? messages.endedUnconnected : messages.neverConnected({ duration });
    const advice = crashes().length > 0 ? null : messages.connectAdvice({ placeholder: connectPlaceholder });
    return fail([{ kind: 'noEvidence', text, advice }, ...crashes()]);
  }
  const end = () => ({ atMs: Date.now(), isFinished: isFinished(observation, options) });
  const isComparable = () =>
    options.hasProbe || hasEvidence(expectationOf(record, { ...end(), unusedWatches: [] }));
  const isComplete = (nowMs: number) =>
    nowMs - connectedAtMs >= options.durationMinMs &&
    nowMs - record.changedAtMs >= observationMs &&
    !mayRepeat(record, nowMs) &&
    (nowMs - connectedAtMs >= idleObservationMs || isComparable());
  await observation.until(
    () => isOver() || isComplete(Date.now()),
    Math.max(controlMaxMs, options.durationMinMs),
  );
  if (crashes().length > 0) return fail(crashes());
  if (observation.problem !== null)
    return fail([
      { kind: 'noEvidence', text: messages.unreadable({ problem: observation.problem }), advice: null },
    ]);
  return ok(end());
}

/** A launcher can end while the program that it has started keeps its session. */
export function isFinished(
  observation: Observation,
  { hasEnded }: Pick<ControlOptions, 'hasEnded'>,
): boolean {
  const lastMs = observation.record.ends.at(-1)?.atMs ?? 0;
  return hasEnded() && observation.connected.length === 0 && Date.now() - lastMs >= lastReportMs;
}

export const nothingToCompare: TestFinding = {
  kind: 'noEvidence',
  text: messages.nothingToCompare,
  advice: messages.compareAdvice,
};
