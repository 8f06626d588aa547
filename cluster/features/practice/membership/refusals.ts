/** API errors for membership changes and leadership actions. */

import type { EnsembleChange } from '#api/ensemble/changes.ts';
import type { ApiError } from '#api/errors.ts';
import { majorityOf } from '#base/majority.ts';
import type { StartError } from '#control/supervisor/failures.ts';
import type { OperationRefusal } from '#engine/member/protocol/member-operations.ts';
import { type DisplayText, termText } from '#i18n/message.ts';
import { membershipErrors, membershipMessages } from '#i18n/messages/membership.en.ts';

function refused(
  reason: string,
  { facts, ...text }: Omit<ApiError, 'code' | 'facts'> & Partial<Pick<ApiError, 'facts'>>,
): ApiError {
  return { code: 'refused', ...text, facts: { ...facts, reason } };
}

export function changeUnfinished(kind: string, member: number): ApiError {
  return membershipErrors.changeUnfinished({ kind: termText(kind), member }, { kind, member });
}

export function changeRunning(kind: string, member: number): ApiError {
  return membershipErrors.changeRunning({ kind: termText(kind), member }, { kind, member });
}

export function wouldLoseQuorum(
  member: number,
  { reachable, remaining }: { readonly reachable: number; readonly remaining: number },
): ApiError {
  const needed = majorityOf(remaining);
  return membershipErrors.wouldLoseQuorum(
    { member, available: reachable, remaining, needed },
    { member, heard: reachable, left: remaining, needed },
  );
}

export function notLearner(member: number, status: string): ApiError {
  return refused('notLearner', {
    what: membershipMessages.notLearner({ member, status: termText(status) }),
    meaning: membershipMessages.notLearnerDetail,
    todo:
      status === 'voter'
        ? membershipMessages.alreadyVoterHint
        : membershipMessages.replaceFirstHint({ member }),
    facts: { member, membership: status },
  });
}

export function portInUse(member: number, reason: DisplayText): ApiError {
  return membershipErrors.portsUnavailable({ member, reason }, { member });
}

export function notRunning(member: number, state: string): ApiError {
  return membershipErrors.notRunning({ member, state: termText(state) }, { member, state });
}

export function stepFailed(member: number, what: DisplayText): ApiError {
  return {
    code: 'operationFailed',
    what,
    meaning: membershipMessages.stepFailedDetail({ member }),
    todo: membershipMessages.stepFailedHint,
    facts: { member },
  };
}

type RecordedChange = Pick<EnsembleChange, 'member' | 'step'>;

export function stepNotRecorded({ member, step }: RecordedChange, cause: StartError): ApiError {
  return notSaved(member, {
    what: membershipMessages.stepNotRecorded({ step: termText(step), reason: cause.what }),
    meaning: membershipMessages.stepFailedDetail({ member }),
    cause,
  });
}

export function completionNotRecorded({ member }: RecordedChange, cause: StartError): ApiError {
  return notSaved(member, {
    what: membershipMessages.completionNotRecorded({ reason: cause.what }),
    meaning: membershipMessages.completionNotRecordedDetail,
    cause,
  });
}

function notSaved(
  member: number,
  details: { readonly what: DisplayText; readonly meaning: DisplayText; readonly cause: StartError },
): ApiError {
  const { what, meaning, cause } = details;
  const todo = membershipMessages.notRecordedHint;
  return { code: 'operationFailed', what, meaning, todo, facts: { ...cause.facts, member } };
}

export function stepTimedOut(
  member: number,
  { what, waitedMs }: { readonly what: DisplayText; readonly waitedMs: number },
): ApiError {
  return membershipErrors.timedOut(
    { failure: what, seconds: Math.round(waitedMs / 1_000) },
    { member, waitedMs },
  );
}

const transientReasons = new Set<unknown>(['changing', 'lagging', 'nowhereToHandOver', 'wouldLoseQuorum']);

/** Whether the error is expected to clear shortly, for example right after an election. */
export function isTransient({ code, facts }: ApiError): boolean {
  return code === 'noQuorum' || transientReasons.has(facts['reason']);
}

const refusalMessages: Readonly<Record<OperationRefusal, DisplayText>> = {
  notLeader: membershipMessages.reasonNotLeader,
  full: membershipMessages.reasonBacklogFull,
  handingOver: membershipMessages.reasonTransferring,
  changing: membershipMessages.reasonChanging,
  unknownMember: membershipMessages.reasonUnknownMember,
  alreadyMember: membershipMessages.reasonAlreadyMember,
  notVoter: membershipMessages.reasonNotVoter,
  notLearner: membershipMessages.reasonNotLearner,
  lagging: membershipMessages.reasonLagging,
  wouldLoseQuorum: membershipMessages.reasonWouldLoseQuorum,
  lastVoter: membershipMessages.reasonLastVoter,
  identityRemoved: membershipMessages.reasonRemoved,
  mayNotLead: membershipMessages.reasonIneligible,
  alreadyLeader: membershipMessages.reasonAlreadyLeader,
  snapshotUnderWay: membershipMessages.reasonSnapshotRunning,
  nothingApplied: membershipMessages.reasonNothingApplied,
};

export function refusedByMember(
  { asked, about }: { readonly asked: number; readonly about: number },
  refusal: OperationRefusal,
): ApiError {
  if (refusal === 'alreadyLeader') return membershipErrors.alreadyLeader({ asked: about, member: about });
  const params = { responder: asked, reason: refusalMessages[refusal] };
  return refused(refusal, {
    what:
      asked === about
        ? membershipMessages.rejected(params)
        : membershipMessages.rejectedForMember({ ...params, member: about }),
    meaning: '',
    todo: membershipMessages.rejectedHint,
    facts: { asked, member: about },
  });
}
