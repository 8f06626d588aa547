/** The last phase of a round: waits until the application is in the state of the control again, or has had its time. */

import { fail, ok } from '#base/result.ts';
import { applicationTestMessages as messages } from '#i18n/messages/application-test.en.ts';
import { hasRecovered, reactionMs, settlingMs } from '../client-history/recovery-rules.ts';
import { notStarted } from './control-round.ts';
import type { Observation } from './observation.ts';
import { allowedTimeMs, type RoundOptions, type Tested } from './round-options.ts';
import { type Comparison, compare } from './rules/comparison.ts';
import { longestPeriodMs } from './rules/expectation.ts';
import type { KnownNames } from './rules/names.ts';
import type { NamedPeriod } from './rules/renames.ts';
import { unexpectedEnds } from './rules/shortages.ts';

/** An application that is disturbed again and again gets this many times the allowed time in all. */
const attemptsMax = 3;

export interface Judgement extends Comparison {
  readonly period: NamedPeriod;
}

type RecoveryOptions = Pick<
  RoundOptions,
  'expectation' | 'fault' | 'application' | 'timeoutMs' | 'startTimeoutMs' | 'acceptsPath' | 'onStarted'
>;

export async function awaitRecovery(
  observation: Observation,
  options: RecoveryOptions,
  names: KnownNames,
): Tested<Judgement> {
  const { expectation, application, fault, acceptsPath } = options;
  const { record, clock } = observation;
  const mayRetry = fault.kind === 'lostReply' && fault.request.endsWith('sequential');
  // The samples must cover one iteration of the slowest loop.
  const stableMs = Math.max(reactionMs, longestPeriodMs(expectation));
  const deadline = new Deadline(options, {
    nowMs: clock.nowMs(),
    allowedMs: allowedTimeMs(options, record),
    calmMs: Math.max(stableMs, settlingMs({ mayRetry })),
  });
  for (;;) {
    await observation.next();
    const toMs = clock.nowMs();
    const [starting] = application.starting();
    if (starting !== undefined) record.markDisturbed(toMs);
    const period = { fromMs: toMs - stableMs, toMs, occurrences: 2, acceptsPath, names };
    const judgement = { ...compare(expectation, record, period), period };
    const { findings } = judgement;
    // The other differences that follow from the end of a process would only repeat it.
    if (unexpectedEnds(expectation, record).length > 0)
      return ok({ ...judgement, evidence: [], findings: findings.filter(({ kind }) => kind === 'exit') });
    if (starting === undefined && (expectation.start.hasSignal || findings.length === 0)) options.onStarted();
    const sinceDisturbanceMs = toMs - record.state.disturbedAtMs;
    // Only another expiry can tell more about a new name.
    const missing = findings.filter(({ kind }) => kind !== 'newName').length;
    const isCalm = hasRecovered({ missing, sinceDisturbanceMs, mayRetry }) && sinceDisturbanceMs >= stableMs;
    if (application.hasEnded() || (isCalm && !judgement.isPending)) return ok(judgement);
    const [difference] = findings;
    if (starting !== undefined) observation.waitingFor = messages.waitsForStart;
    else if (difference === undefined) observation.waitingFor = messages.waitsForCalm;
    else observation.waitingFor = messages.waitsForRecovery({ difference: difference.text });
    const isAway = (record.samples.at(-1)?.connected ?? 0) < expectation.connected;
    if (toMs < deadline.update(judgement, { ...record.state, isAway, isStarting: starting !== undefined }))
      continue;
    if (observation.problem !== null) return fail(messages.unreadable({ problem: observation.problem }));
    if (observation.ensemble.view().leader === null) return fail(messages.notHealthy);
    if (starting === undefined)
      return findings.length > 0 || isCalm ? ok(judgement) : fail(messages.unsettled);
    const lacking = findings.filter(({ kind }) => kind !== 'activity');
    return ok({ ...judgement, findings: [notStarted(starting, options.startTimeoutMs), ...lacking] });
  }
}

/** The time allowed starts again with each disturbance, and whenever more has come back than before. */
class Deadline {
  readonly #options: RecoveryOptions;
  readonly #waitMs: number;
  /** A client that doubles its pauses can stay away for twice as long as the outage has lasted. */
  readonly #backoffMs: number;
  readonly #limitMs: number;
  #best = { progress: 0, atMs: 0 };
  #startingSinceMs: number | null = null;

  constructor(
    options: RecoveryOptions,
    { nowMs, allowedMs, calmMs }: Readonly<Record<'nowMs' | 'allowedMs' | 'calmMs', number>>,
  ) {
    const { fault, expectation, startTimeoutMs } = options;
    this.#options = options;
    this.#waitMs = Math.max(allowedMs, calmMs);
    this.#backoffMs = 'durationMs' in fault ? 2 * fault.durationMs : 0;
    const expiriesMs = 2 * expectation.control.state.sessionTimeoutMs;
    const startMs = expectation.start.hasSignal ? startTimeoutMs : 0;
    this.#limitMs = nowMs + attemptsMax * allowedMs + this.#backoffMs + calmMs + expiriesMs + startMs;
  }

  /** Returns the time at which the round ends, unless more comes back. */
  update(
    { progress, findings, isPending, period: { toMs } }: Judgement,
    state: { readonly disturbedAtMs: number; readonly isAway: boolean; readonly isStarting: boolean },
  ): number {
    const { expectation, startTimeoutMs } = this.#options;
    const { sessionTimeoutMs } = expectation.control.state;
    if (progress > this.#best.progress || this.#best.atMs < state.disturbedAtMs)
      this.#best = { progress, atMs: toMs };
    this.#startingSinceMs = state.isStarting ? (this.#startingSinceMs ?? toMs) : null;
    // A restart can wait for the expiry of the previous session.
    if (this.#startingSinceMs !== null)
      return Math.min(this.#startingSinceMs + startTimeoutMs + sessionTimeoutMs, this.#limitMs);
    // A slow loop can need longer than the allowed time to show that it runs twice.
    if (isPending && findings.length === 0) return this.#limitMs;
    const dueMs = this.#best.atMs + Math.max(this.#waitMs, state.isAway ? this.#backoffMs : 0);
    return Math.min(dueMs, this.#limitMs);
  }
}
