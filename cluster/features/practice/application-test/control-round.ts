/** Observes the application without a fault, until it has started and has shown what it holds and what it repeats. */

import { connectPlaceholder, type TestFinding } from '#api/faults/application-tests.ts';
import { durationText } from '#base/duration-text.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { type DisplayText, joinText } from '#i18n/message.ts';
import { applicationTestMessages as messages } from '#i18n/messages/application-test.en.ts';
import type { Observation } from './observation.ts';
import {
  type ControlEnd,
  expectationOf,
  hasEvidence,
  noTrial,
  type WatchTrial,
} from './rules/expectation.ts';
import { observationMs, slowLoopDueMs } from './rules/loops.ts';
import { hasImpreciseRate } from './rules/rates.ts';
import { exitFinding } from './rules/shortages.ts';
import type { TestedApplication } from './tested-application.ts';

/** An application that keeps changing, or shows nothing to compare, is observed for this long. */
const controlMaxMs = 60_000;

export interface ControlOptions {
  readonly application: TestedApplication;
  /** The longest wait for the signal of the start, and then for the first session. */
  readonly startTimeoutMs: number;
  /** The control lasts at least this long, counted from the first session. */
  durationMinMs(sessionTimeoutMs: number): number;
  /** A command of the user is evidence, even if the ensemble sees nothing to compare. */
  readonly hasCheck: boolean;
  /** The start may have ended. Only the whole control shows when it has. */
  onConnected(): void;
}

export async function observeControl(
  observation: Observation,
  options: ControlOptions,
): Promise<Result<Omit<ControlEnd, keyof WatchTrial>, readonly TestFinding[]>> {
  const { record, clock } = observation;
  const { application, startTimeoutMs } = options;
  const crashes = () => {
    const ends = record.state.ends.filter(({ code }) => code !== 0);
    const duration = durationText((ends[0]?.atMs ?? 0) - record.startedAtMs);
    return exitFinding(ends, messages.controlExitAdvice).map((it) => ({
      ...it,
      text: joinText([messages.exitsWithoutFault({ duration }), it.text], ' '),
    }));
  };
  const isOver = () => crashes().length > 0 || application.hasEnded();
  observation.waitingFor = messages.waitsForStart;
  await application.start();
  await observation.until(() => application.starting().length === 0 || isOver(), startTimeoutMs);
  const [instance] = application.starting();
  if (instance !== undefined)
    return fail(crashes().length > 0 ? crashes() : [notStarted(instance, isOver() ? null : startTimeoutMs)]);
  observation.waitingFor = messages.waitsForSession;
  await observation.until(() => record.state.connectedAtMs !== null || isOver(), startTimeoutMs);
  const { connectedAtMs } = record.state;
  if (connectedAtMs === null) {
    const duration = durationText(startTimeoutMs);
    const text = isOver() ? messages.endedUnconnected : messages.neverConnected({ duration });
    const advice = crashes().length > 0 ? null : messages.connectAdvice({ placeholder: connectPlaceholder });
    return fail([noEvidence(text, advice), ...crashes()]);
  }
  options.onConnected();
  const durationMinMs = options.durationMinMs(record.state.sessionTimeoutMs);
  const end = () => ({ atMs: clock.nowMs(), isFinished: application.hasEnded() });
  let repetitionDueMs = 0;
  /** Returns null once the control is complete. */
  const awaited = (nowMs: number): DisplayText | null => {
    if (nowMs - connectedAtMs < durationMinMs)
      return messages.waitsForDuration({ duration: durationText(durationMinMs) });
    const quiet = messages.waitsForQuiet({ duration: durationText(observationMs) });
    if (nowMs - record.state.changedAtMs < observationMs) return quiet;
    const expectation = expectationOf(record, { ...end(), ...noTrial });
    if (nowMs - expectation.start.lastRequestAtMs < observationMs) return quiet;
    const startEndMs = connectedAtMs + expectation.start.durationMs;
    repetitionDueMs = slowLoopDueMs(record, expectation.repeated, startEndMs);
    if (nowMs < repetitionDueMs) return messages.waitsForRepetition;
    if (hasImpreciseRate(expectation)) return messages.waitsForRate;
    return options.hasCheck || hasEvidence(expectation) ? null : messages.waitsForEvidence;
  };
  await observation.until(
    () => {
      observation.waitingFor = awaited(clock.nowMs());
      return isOver() || observation.waitingFor === null;
    },
    Math.max(controlMaxMs, durationMinMs + 2 * observationMs),
  );
  // The repetition that would show a slow loop can be due after that limit.
  await observation.until(
    () => isOver() || awaited(clock.nowMs()) !== messages.waitsForRepetition,
    repetitionDueMs - clock.nowMs(),
  );
  if (crashes().length > 0) return fail(crashes());
  const { problem } = observation;
  return problem === null ? ok(end()) : fail([noEvidence(messages.unreadable({ problem }), null)]);
}

/** Without a duration, the application has ended. */
export function notStarted(instance: number, durationMs: number | null): TestFinding {
  const text =
    durationMs === null
      ? messages.endedUnready({ instance })
      : messages.notStarted({ instance, duration: durationText(durationMs) });
  return { kind: 'start', text, advice: messages.readyAdvice, paths: [] };
}

const noEvidence = (text: DisplayText, advice: DisplayText | null): TestFinding => ({
  kind: 'noEvidence',
  text,
  advice,
  paths: [],
});

export const nothingToCompare = noEvidence(messages.nothingToCompare, messages.compareAdvice);
