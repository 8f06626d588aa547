/** The options of a round with a fault, and the times that follow from them. */

import type { TestFinding } from '#api/faults/application-tests.ts';
import type { Result } from '#base/result.ts';
import type { DisplayText } from '#i18n/message.ts';
import type { ObservedSession } from '../client-history/observed-client.ts';
import { type Expectation, longestPeriodMs, startupMs } from './rules/expectation.ts';
import { periodsAllowed } from './rules/period.ts';
import type { RoundFault } from './rules/rounds.ts';
import { fullTimeoutMs, type RunRecord } from './rules/run-record.ts';
import type { Use } from './rules/uses.ts';
import type { TestedApplication } from './tested-application.ts';

const recoveryMinMs = 20_000;
/** A program that ends by itself may need this many times as long as in the control. */
const workAllowance = 3;

export interface RoundOptions {
  readonly expectation: Expectation;
  readonly fault: RoundFault;
  /** The paths of a second run without a fault, for a round whose own fault comes too early to show them. */
  readonly sample: readonly Use[];
  readonly application: TestedApplication;
  /** The time to recover. Null derives it from the session timeout. */
  readonly timeoutMs: number | null;
  /** The longest wait for the end of a start. */
  readonly startTimeoutMs: number;
  /** The time between the end of the start and the fault. */
  readonly delayMs: number;
  acceptsPath(path: string): boolean;
  accepts(finding: TestFinding): boolean;
  /** The sessions that the fault affects, among the connected ones. */
  targets(): readonly ObservedSession[];
  /** Whether a reply may be lost only by those sessions, and not by one that is opened later. */
  readonly isRestricted: boolean;
  /** The start has ended. This can be called more than once. */
  onStarted(): void;
  /** Is called after the recovery from the expiry at `atMs` has been checked. The round waits for it. */
  afterExpiry(atMs: number): Promise<void>;
}

/** The error says why the round is not tested. */
export type Tested<Value = null> = Promise<Result<Value, DisplayText>>;

/**
 * A client may wait for the expiry of its previous session, for as long as the timeout that it has asked for, and then
 * repeats its start. On a busy machine, that takes longer than in the control, which the round's own start shows.
 */
export function allowedTimeMs(
  { expectation, timeoutMs }: Pick<RoundOptions, 'expectation' | 'timeoutMs'>,
  { startedAtMs, state: { lostReply, faultAtMs } }: RunRecord,
): number {
  const { control, start, isFinished } = expectation;
  const { sessionTimeoutMs, requestedTimeoutMs } = control.state;
  const longestMs = fullTimeoutMs({ timeoutMs: sessionTimeoutMs, requestedTimeoutMs });
  const baseMs = timeoutMs ?? Math.max(longestMs + sessionTimeoutMs, recoveryMinMs);
  const ownStartMs = (lostReply?.atMs ?? faultAtMs ?? startedAtMs) - startedAtMs;
  const startMs = (isFinished ? workAllowance : 1) * startupMs(expectation) + ownStartMs;
  // With a signal, the time for the recovery begins only after each start.
  return (
    baseMs +
    (start.hasSignal && !isFinished ? start.durationMs : startMs) +
    periodsAllowed * longestPeriodMs(expectation)
  );
}
