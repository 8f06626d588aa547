/** One round with a fault: waits for the state of the control, injects the fault, and waits for that state again. */

import type { RoundResult } from '../../../api/faults/application-tests.ts';
import { fail, ok, type Result } from '../../../base/result.ts';
import { type DisplayText, joinText } from '../../../i18n/message.ts';
import { applicationTestMessages as messages } from '../../../i18n/messages/application-test.en.ts';
import { reactionMs, retryMs } from '../client-history/application-recovery.ts';
import type { ObservedSession } from '../client-history/session-history.ts';
import type { Observation } from './observation.ts';
import { RoundFaults } from './round-faults.ts';
import { type Comparison, compare, type Period, periodsAllowed, unexpectedEnds } from './rules/comparison.ts';
import type { Expectation } from './rules/expectation.ts';
import type { RoundFault } from './rules/rounds.ts';

const recoveryMinMs = 20_000;
/** The application has finished its start once it has done nothing new for this long. */
const quietMs = 400;

export interface RoundOptions {
  readonly expectation: Expectation;
  readonly fault: RoundFault;
  /** The time to recover. Null derives it from the session timeout. */
  readonly timeoutMs: number | null;
  /** The findings of earlier rounds. A round that shows only these again waits for one session timeout. */
  readonly confirmed: ReadonlySet<string>;
  /** Starts the application, unless it is running already. */
  start(): Promise<void>;
  /** The longest wait for the state of the control before the fault. */
  readonly startTimeoutMs: number;
  hasEnded(): boolean;
  /** The sessions that the fault affects, among the connected ones. */
  targets(): readonly ObservedSession[];
  /** Whether a reply may be lost only by those sessions, and not by one that is opened later. */
  readonly isRestricted: boolean;
}

export interface Judgement extends Comparison {
  readonly period: Period;
  /** The time that the application had to recover. */
  readonly allowedMs: number;
}

/** The error says why the round is not tested. */
type Judged<Value> = Promise<Result<Value, DisplayText>>;

export async function runFaultRound(observation: Observation, options: RoundOptions): Judged<Judgement> {
  const faults = new RoundFaults(observation);
  const injected = await inject(observation, faults, options).catch(async (failure) => {
    await faults.undo();
    throw failure;
  });
  if (!injected.ok) return injected;
  observation.record.disturbedAtMs = Date.now();
  return awaitRecovery(observation, options);
}

/** The status and the summary of a round that was judged. */
export function verdictOf({
  findings,
  evidence,
}: Omit<Comparison, 'progress'>): Omit<RoundResult, 'name' | 'fault' | 'durationMs'> {
  const none = findings.length === 0 ? messages.idleLikeControl : messages.nothingBack;
  return {
    status: findings.length === 0 ? 'passed' : 'failed',
    summary: evidence.length === 0 ? none : messages.cameBack({ items: joinText(evidence, ', ') }),
    findings,
  };
}

export const notTested = (summary: DisplayText) => ({ status: 'notTested', summary, findings: [] }) as const;

/** A client may have to wait for the expiry of its previous session, and then repeats its start. */
export function allowedTimeMs(expectation: Expectation, timeoutMs: number | null): number {
  const { control, startMs } = expectation;
  const baseMs = timeoutMs ?? Math.max(2 * control.sessionTimeoutMs, recoveryMinMs);
  return baseMs + startMs + periodsAllowed * longestPeriodMs(expectation);
}

const longestPeriodMs = ({ activities }: Expectation): number =>
  [...activities.values()].reduce((most, { periodMs }) => Math.max(most, periodMs), 0);

async function inject(observation: Observation, faults: RoundFaults, options: RoundOptions): Judged<null> {
  const { fault, expectation } = options;
  const { record } = observation;
  if (fault.kind !== 'lostReply' || !fault.isFirst) {
    await options.start();
    const ready = await awaitControlState(observation, options);
    if (!ready.ok) return ready;
    if (fault.kind !== 'lostReply') return faults.inject(fault, options.targets());
  }
  await faults.loseReply(fault.request, options.isRestricted ? options.targets().map(({ id }) => id) : null);
  const awaitLoss = async () => {
    const isOver = () => record.lostReply !== null || options.hasEnded();
    await observation.until(() => isOver() || record.connectedAtMs !== null, options.startTimeoutMs);
    await observation.until(isOver, allowedTimeMs(expectation, options.timeoutMs) + expectation.startMs);
    return faults.undo();
  };
  const [undone] = await Promise.all([awaitLoss(), fault.isFirst && options.start()]);
  return record.lostReply === null ? fail(messages.requestNotSent({ request: fault.request })) : undone;
}

async function awaitControlState(observation: Observation, options: RoundOptions): Judged<null> {
  const { expectation } = options;
  const { record } = observation;
  // Before the fault, it is enough to have reached each count.
  const holdings = new Map([...expectation.holdings].map(([key, it]) => [key, { ...it, isSteady: false }]));
  const differences = () => {
    const period = { fromMs: Date.now() - reactionMs, toMs: Date.now(), occurrences: 1 };
    return compare({ ...expectation, holdings }, record, period).findings.filter(
      ({ kind }) => kind !== 'exit',
    );
  };
  const isReady = () => {
    if (record.connectedAtMs === null || options.targets().length === 0) return false;
    if (observation.ensemble.view().health.level !== 'healthy') return false;
    const connectedMs = Date.now() - record.connectedAtMs;
    // An application that ends by itself gets the fault early in its work.
    if (expectation.isFinished) return connectedMs >= Math.min(expectation.startMs / 5, 1_000);
    const hasStarted =
      Date.now() - record.changedAtMs >= quietMs || connectedMs > expectation.startMs + quietMs;
    return hasStarted && differences().length === 0;
  };
  if (await observation.until(() => options.hasEnded() || isReady(), options.startTimeoutMs))
    return options.hasEnded() ? fail(messages.endedBeforeFault) : ok(null);
  if (observation.ensemble.view().health.level !== 'healthy') return fail(messages.notHealthy);
  const [difference] = differences();
  return fail(
    difference === undefined
      ? messages.noConnection
      : messages.notLikeControl({ difference: difference.text }),
  );
}

/** The time allowed starts again with each disturbance, and whenever more has come back than before. */
async function awaitRecovery(observation: Observation, options: RoundOptions): Judged<Judgement> {
  const { expectation, fault } = options;
  const { record } = observation;
  const allowedMs = allowedTimeMs(expectation, options.timeoutMs);
  const isSequential = fault.kind === 'lostReply' && fault.request.endsWith('sequential');
  const stableMs = Math.max(reactionMs, longestPeriodMs(expectation));
  const calmMs = isSequential ? Math.max(retryMs, stableMs) : stableMs;
  // A client that doubles its pauses can stay away for twice as long as the outage has lasted.
  const backoffMs = 'durationMs' in fault ? 2 * fault.durationMs : 0;
  const limitMs = Date.now() + 3 * allowedMs + backoffMs + calmMs + 2 * record.sessionTimeoutMs;
  let best = { progress: 0, atMs: 0 };
  for (;;) {
    await observation.next();
    const toMs = Date.now();
    const period = { fromMs: toMs - stableMs, toMs, occurrences: 2 };
    const judgement = { ...compare(expectation, record, period), period, allowedMs };
    if (judgement.progress > best.progress || best.atMs < record.disturbedAtMs)
      best = { progress: judgement.progress, atMs: toMs };
    // The other differences that follow from the end of a process would only repeat it.
    if (unexpectedEnds(expectation, record).length > 0)
      return ok({
        ...judgement,
        evidence: [],
        findings: judgement.findings.filter(({ kind }) => kind === 'exit'),
      });
    const isCalm = toMs - record.disturbedAtMs >= calmMs;
    if (options.hasEnded() || (isCalm && judgement.findings.length === 0)) return ok(judgement);
    const isAway = (record.samples.at(-1)?.connected ?? 0) < expectation.connected;
    const { findings } = judgement;
    const isKnown = findings.length > 0 && findings.every(({ text }) => options.confirmed.has(String(text)));
    const waitMs = isKnown
      ? allowedTimeMs(expectation, options.timeoutMs ?? record.sessionTimeoutMs)
      : allowedMs;
    const dueMs = best.atMs + Math.max(waitMs, calmMs, isAway ? backoffMs : 0);
    if (toMs < Math.min(dueMs, limitMs)) continue;
    if (observation.problem !== null) return fail(messages.unreadable({ problem: observation.problem }));
    if (observation.ensemble.view().leader === null) return fail(messages.notHealthy);
    return findings.length > 0 ? ok(judgement) : fail(messages.unsettled);
  }
}
