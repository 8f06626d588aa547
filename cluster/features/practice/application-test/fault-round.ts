/** One round with a fault: the start, the fault and the recovery. A lost reply of the start overlaps the first two. */

import type { RoundResult } from '#api/faults/application-tests.ts';
import { fail } from '#base/result.ts';
import { type DisplayText, joinText } from '#i18n/message.ts';
import { applicationTestMessages as messages } from '#i18n/messages/application-test.en.ts';
import { keepAbandonedSessions } from './abandoned-sessions.ts';
import type { Observation } from './observation.ts';
import { awaitRecovery, type Judgement } from './recovery-phase.ts';
import { RoundFaults } from './round-faults.ts';
import { allowedTimeMs, type RoundOptions, type Tested } from './round-options.ts';
import type { Comparison } from './rules/comparison.ts';
import { shortPath, withEvidence } from './rules/evidence.ts';
import type { Round } from './rules/rounds.ts';
import type { RunRecord } from './rules/run-record.ts';
import { awaitStart } from './start-phase.ts';

export async function runFaultRound(observation: Observation, options: RoundOptions): Tested<Judgement> {
  const faults = new RoundFaults(observation);
  const injected = await inject(observation, faults, options).catch(async (failure) => {
    await faults.undo();
    throw failure;
  });
  if (!injected.ok) return injected;
  observation.record.markDisturbed(observation.clock.nowMs());
  return awaitRecovery(observation, options);
}

async function inject(observation: Observation, faults: RoundFaults, options: RoundOptions): Tested {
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
      ? keepAbandonedSessions(observation, targets, application)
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
  return fail(
    fault.place === undefined ? messages.requestNotSent({ request: fault.request }) : messages.placeNotUsed,
  );
}

/** The status and the summary of a round that was judged. */
export function verdictOf(
  { findings, evidence }: Omit<Comparison, 'progress'>,
  record: RunRecord | null,
): Pick<RoundResult, 'status' | 'summary' | 'findings'> {
  const none = findings.length === 0 ? messages.idleLikeControl : '';
  return {
    status: findings.length === 0 ? 'passed' : 'failed',
    summary: evidence.length === 0 ? none : messages.cameBack({ items: joinText(evidence, ', ') }),
    findings: record === null ? findings : findings.map((it) => withEvidence(it, record)),
  };
}

export const notTested = (summary: DisplayText) => ({ status: 'notTested', summary, findings: [] }) as const;

/** The description of the fault, with the path whose reply was lost. */
export function faultText({ title, fault }: Round, { state: { lostReply } }: RunRecord): DisplayText {
  if (lostReply === null || fault.kind !== 'lostReply') return title;
  const path = shortPath(lostReply.request.path);
  return fault.place === undefined
    ? messages.lostReplyOn({ fault: title, path })
    : messages.lostReplyAt({ request: fault.request, path });
}
