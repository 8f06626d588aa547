/**
 * One round with a fault: the start, the fault and the recovery. A lost reply of the start overlaps the first two. The
 * recovery from an expiry must also prepare the next one, so a second expiry follows it.
 */

import { isDoubt, type RoundResult, type TestFinding } from '#api/faults/application-tests.ts';
import { durationText } from '#base/duration-text.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { type DisplayText, joinText } from '#i18n/message.ts';
import { applicationTestMessages as messages } from '#i18n/messages/application-test.en.ts';
import type { ObservedSession } from '../client-history/observed-client.ts';
import { reactionMs } from '../client-history/recovery-rules.ts';
import { keepAbandonedSessions } from './abandoned-sessions.ts';
import type { Observation } from './observation.ts';
import { awaitRecovery, type Judgement } from './recovery-phase.ts';
import { RoundFaults } from './round-faults.ts';
import { allowedTimeMs, type RoundOptions, type Tested } from './round-options.ts';
import type { Differences } from './rules/comparison.ts';
import { shortPath, withEvidence } from './rules/evidence.ts';
import { KnownNames } from './rules/names.ts';
import type { Round } from './rules/rounds.ts';
import type { RunRecord } from './rules/run-record.ts';
import { awaitStart } from './start-phase.ts';

const lastingMs = 1_000;

/** Why a round has no verdict. Only a round that a correct application need not reach is `skipped`. */
export interface Omission {
  readonly status: 'notTested' | 'skipped';
  readonly summary: DisplayText;
}

export type Judged = Result<Judgement, Omission>;

export const notTested = (summary: DisplayText) => ({ status: 'notTested', summary, findings: [] }) as const;

export async function runFaultRound(observation: Observation, options: RoundOptions): Promise<Judged> {
  const { fault, expectation, sample, accepts, application } = options;
  const { record, clock } = observation;
  const faults = new RoundFaults(observation);
  const injected = await undoAfterFailure(faults, inject(observation, faults, options));
  if (!injected.ok) return fail(notTested(injected.error));
  // A correct application need not use every place in every run.
  if (injected.value === 'placeNotUsed') return fail({ status: 'skipped', summary: messages.placeNotUsed });
  record.markDisturbed(clock.nowMs());
  const faultAtMs = record.state.faultAtMs ?? 0;
  const beforeFault = [...record.uses.values()].filter(({ firstMs }) => firstMs < faultAtMs);
  const names = new KnownNames(expectation).addSample([...sample, ...beforeFault]);
  const first = await awaitRecovery(observation, options, names);
  if (fault.kind === 'expire') await options.afterExpiry(faultAtMs);
  if (!first.ok) return fail(notTested(first.error));
  const isOpen = (finding: TestFinding) => !isDoubt(finding) && !accepts(finding);
  const { findings } = first.value;
  const hasNewName = findings.some((it) => it.kind === 'newName' && !accepts(it));
  const hasExited = application.hasEnded() || findings.some(({ kind }) => kind === 'exit');
  if (
    (fault.kind !== 'expire' && !hasNewName) ||
    expectation.isFinished ||
    hasExited ||
    findings.some(isOpen)
  )
    return first;
  const second = await undoAfterFailure(
    faults,
    expireAgain(observation, { ...options, faults }, first.value),
  );
  if (!second.ok) return fail(notTested(second.error));
  // In another round, the expiry only shows whether the new name is right. Its other effects belong to `expire`.
  const isOwn = ({ kind }: TestFinding) => fault.kind === 'expire' || kind === 'otherPath';
  if (!second.value.findings.filter(isOpen).every(isOwn)) return first;
  return second;
}

const undoAfterFailure = <Value>(faults: RoundFaults, injection: Promise<Value>): Promise<Value> =>
  injection.catch(async (failure) => {
    await faults.undo();
    throw failure;
  });

async function expireAgain(
  observation: Observation,
  { faults, ...options }: RoundOptions & { readonly faults: RoundFaults },
  first: Judgement,
): Tested<Judgement> {
  const { record, clock } = observation;
  // An application that connects on demand may have no session now, or only one that it is about to close.
  const isLasting = ({ connection }: ObservedSession) => clock.nowMs() - connection.openedAtMs >= lastingMs;
  if (!(await observation.until(() => observation.connected.some(isLasting), reactionMs)))
    return ok({ ...first, notes: [...first.notes, messages.noSecondExpiry] });
  const atMs = clock.nowMs();
  record.markSecondFault(atMs);
  observation.waitingFor = messages.waitsForFault;
  const fault = { kind: 'expire' } as const;
  const injected = await faults.inject(fault, observation.connected);
  record.markDisturbed(clock.nowMs());
  const judged = injected.ok
    ? await awaitRecovery(observation, { ...options, fault }, first.period.names)
    : injected;
  await options.afterExpiry(atMs);
  return judged;
}

async function inject(
  observation: Observation,
  faults: RoundFaults,
  options: RoundOptions,
): Tested<'placeNotUsed' | null> {
  const { fault, application, startTimeoutMs } = options;
  const { record, clock } = observation;
  const isFirstReply = fault.kind === 'lostReply' && fault.isFirst;
  if (!isFirstReply) {
    const started = await awaitStart(observation, options);
    if (!started.ok) return started;
  }
  record.markFault(clock.nowMs());
  if (fault.kind !== 'lostReply') {
    observation.waitingFor = messages.waitsForFault;
    const targets = options.targets();
    const injected = await faults.inject(fault, targets);
    return injected.ok && fault.kind === 'quorum'
      ? keepAbandonedSessions(observation, targets, { application })
      : injected;
  }
  observation.waitingFor = messages.waitsForRequest({ request: fault.request });
  await faults.loseReply(fault, options.isRestricted ? options.targets().map(({ id }) => id) : null);
  const awaitLoss = async () => {
    const timeoutMs = allowedTimeMs(options, record) + (isFirstReply ? startTimeoutMs : 0);
    await observation.until(() => record.state.lostReply !== null || application.hasEnded(), timeoutMs);
    return faults.undo();
  };
  const [undone] = await Promise.all([awaitLoss(), isFirstReply && application.start()]);
  if (record.state.lostReply !== null) return undone;
  const hasFailed = record.state.ends.some(({ code }) => code !== 0);
  if (hasFailed) return fail(messages.endedBeforeFault);
  return fault.place === undefined
    ? fail(messages.requestNotSent({ request: fault.request }))
    : ok('placeNotUsed');
}

/** The status and the summary of a round that was judged. */
export function verdictOf(
  { findings, evidence, isAlike, notes }: Differences,
  record: RunRecord | null,
): Pick<RoundResult, 'status' | 'summary' | 'findings'> {
  const counted = (isAlike && findings.length === 0 ? messages.cameBack : messages.observed)({
    items: joinText(evidence, ', '),
  });
  const ordered = [...findings.filter((it) => !isDoubt(it)), ...findings.filter(isDoubt)];
  const count = (record?.state.lostReply?.laterLosses ?? 0) + 1;
  // The round injects one lost reply, so it cannot judge findings that follow several.
  if (findings.length > 0 && count > 1)
    return { status: 'notTested', summary: messages.lostSeveralReplies({ count }), findings: [] };
  const status = findings.length === 0 ? 'passed' : findings.every(isDoubt) ? 'notTested' : 'failed';
  const secondMs = (record?.state.secondFaultAtMs ?? 0) - (record?.state.faultAtMs ?? 0);
  const second =
    status === 'failed' && secondMs > 0 ? [messages.secondExpiry({ duration: durationText(secondMs) })] : [];
  return {
    status,
    summary: joinText([...(evidence.length === 0 ? [] : [counted]), ...notes, ...second], ' '),
    findings: record === null ? ordered : ordered.map((it) => withEvidence(it, record)),
  };
}

/** The description of the faults, with the path whose reply was lost. */
export function faultText(round: Round, record: RunRecord): DisplayText {
  const first = firstFaultText(round, record);
  return record.state.secondFaultAtMs === null ? first : messages.thenExpiry({ fault: first });
}

function firstFaultText({ title, fault }: Round, { state: { lostReply } }: RunRecord): DisplayText {
  if (lostReply === null || fault.kind !== 'lostReply') return title;
  const path = shortPath(lostReply.request.path);
  return fault.place === undefined
    ? messages.lostReplyOn({ fault: title, path })
    : messages.lostReplyAt({ request: fault.request, path });
}
