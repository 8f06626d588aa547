/** Why a change or an action is not done, in words (promise 10). */
import type { EnsembleChange } from '../../api/changes.ts';
import type { ApiError, ApiErrorCode } from '../../api/errors.ts';
import { type DisplayText, termText } from '../../base/i18n/message.ts';
import { membershipMessages } from '../../base/i18n/messages/membership.en.ts';
import type { OperationRefusal } from '../../member/protocol/member-operations.ts';
import type { StartError } from '../../supervisor/failures.ts';

function refused(
  reason: string,
  words: Omit<ApiError, 'code' | 'facts'>,
  facts: ApiError['facts'] = {},
): ApiError {
  return { code: 'refused', ...words, facts: { ...facts, reason } };
}

function failed(
  code: ApiErrorCode,
  words: Omit<ApiError, 'code' | 'facts'>,
  facts: ApiError['facts'] = {},
): ApiError {
  return { code, ...words, facts };
}

export function noLeader(): ApiError {
  return failed('noQuorum', {
    what: membershipMessages.noMemberLeads,
    meaning: membershipMessages.whoBelongsEnsemble,
    todo: membershipMessages.startOrResume,
  });
}

export function changeUnfinished(kind: string, member: number): ApiError {
  return refused(
    'changeUnfinished',
    {
      what: membershipMessages.changeNotFinished({ kind, member }),
      meaning: membershipMessages.membersChangeOne,
      todo: membershipMessages.goOnWith,
    },
    { kind, member },
  );
}

export function changeRunning(kind: string, member: number): ApiError {
  return refused(
    'changeRunning',
    {
      what: membershipMessages.changeUnderWay({ kind, member }),
      meaning: membershipMessages.membersChangeOne2,
      todo: membershipMessages.waitForMuster,
    },
    { kind, member },
  );
}

export function nothingToContinue(): ApiError {
  return refused('noChange', {
    what: membershipMessages.noChangeMembers,
    meaning: membershipMessages.thereNothingGo,
    todo: membershipMessages.lookAtMuster,
  });
}

export function notSettled(): ApiError {
  return refused('changing', {
    what: membershipMessages.lastChangeVoters,
    meaning: membershipMessages.membersChangeOne2,
    todo: membershipMessages.waitMomentAnd,
  });
}

export function wouldLoseQuorum(
  member: number,
  facts: { readonly heard: number; readonly left: number },
): ApiError {
  const needed = Math.floor(facts.left / 2) + 1;
  return refused(
    'wouldLoseQuorum',
    {
      what: membershipMessages.withoutMemberRemaining({
        member,
        heard: facts.heard,
        left: facts.left,
        needed,
      }),
      meaning: membershipMessages.ensembleWouldStop,
      todo: membershipMessages.bringAnotherVoter,
    },
    { member, ...facts, needed },
  );
}

export function lastVoter(member: number): ApiError {
  return refused(
    'lastVoter',
    {
      what: membershipMessages.memberOnlyVoter({ member }),
      meaning: membershipMessages.withoutNobodyWould,
      todo: membershipMessages.addAnotherVoter,
    },
    { member },
  );
}

export function notLearner(member: number, standing: string): ApiError {
  return refused(
    'notLearner',
    {
      what: membershipMessages.memberNoLearner({ member, standing }),
      meaning: membershipMessages.onlyLearnerWhich,
      todo:
        standing === 'voter' ? membershipMessages.thereNothingDo : membershipMessages.takeInFirst({ member }),
    },
    { member, standing },
  );
}

export function tooManyMembers(most: number): ApiError {
  return refused(
    'tooManyMembers',
    {
      what: membershipMessages.ensembleHasMembers({ most }),
      meaning: membershipMessages.everyMemberProcess,
      todo: membershipMessages.removeOneFirst,
    },
    { most },
  );
}

export function alreadyMember(member: number): ApiError {
  return refused(
    'alreadyMember',
    {
      what: membershipMessages.memberThereAlready({ member }),
      meaning: membershipMessages.numberStandsFor,
      todo: membershipMessages.chooseAnotherNumber({ member }),
    },
    { member },
  );
}

export function portInUse(member: number, reason: DisplayText): ApiError {
  return refused(
    'portInUse',
    {
      what: membershipMessages.memberCannotHave({ member, reason }),
      meaning: membershipMessages.everyMemberNeeds,
      todo: membershipMessages.chooseOtherPorts,
    },
    { member },
  );
}

export function nowhereToHandOver(member: number): ApiError {
  return refused(
    'nowhereToHandOver',
    {
      what: membershipMessages.memberLeadsAnd({ member }),
      meaning: membershipMessages.leaderOnlyTaken,
      todo: membershipMessages.startAnotherVoter,
    },
    { member },
  );
}

export function leaderWorks(member: number, leader: number): ApiError {
  return refused(
    'leaderWorks',
    {
      what: membershipMessages.memberLeadsAnd2({ leader }),
      meaning: membershipMessages.nobodyWouldVote({ member }),
      todo: membershipMessages.handLeadershipOver({ member }),
    },
    { member, leader },
  );
}

export function notRunning(member: number, state: string): ApiError {
  return failed(
    'wrongState',
    {
      what: membershipMessages.member({ member, state }),
      meaning: membershipMessages.onlyRunningMember,
      todo: membershipMessages.startFirstMuster({ member }),
    },
    { member, state },
  );
}

export function stoppedInStep(member: number, what: DisplayText): ApiError {
  return failed(
    'operationFailed',
    {
      what,
      meaning: membershipMessages.changeStoppedThere({ member }),
      todo: membershipMessages.lookIntoCause,
    },
    { member },
  );
}

type RecordedChange = Pick<EnsembleChange, 'member' | 'step'>;

/** The ensemble's record could not be written before a step, so the step was not begun. */
export function stepNotRecorded({ member, step }: RecordedChange, cause: StartError): ApiError {
  return notSaved(member, {
    what: membershipMessages.stepCouldNot2({ step: termText(step), what: cause.what }),
    meaning: membershipMessages.whatDoneStays({ member }),
    cause,
  });
}

/** All is done but for the ensemble's record, which could not be written. */
export function endNotRecorded({ member }: RecordedChange, cause: StartError): ApiError {
  return notSaved(member, {
    what: membershipMessages.everyStepDone({ what: cause.what }),
    meaning: membershipMessages.membersHaveChanged,
    cause,
  });
}

function notSaved(
  member: number,
  words: { readonly what: DisplayText; readonly meaning: DisplayText; readonly cause: StartError },
): ApiError {
  const { what, meaning, cause } = words;
  const todo = membershipMessages.checkPermissionsAnd;
  return failed('operationFailed', { what, meaning, todo }, { ...cause.facts, member });
}

export function stepLate(
  member: number,
  { what, waitedMs }: { readonly what: DisplayText; readonly waitedMs: number },
): ApiError {
  return failed(
    'deadline',
    {
      what: membershipMessages.withinS({ what, Math: Math.round(waitedMs / 1_000) }),
      meaning: membershipMessages.mayStillHappen,
      todo: membershipMessages.lookAtMuster2,
    },
    { member, waitedMs },
  );
}

const passing = new Set<unknown>(['changing', 'lagging', 'nowhereToHandOver', 'wouldLoseQuorum']);

/** Whether it may be over in a moment: a leader was just elected, or has not heard from everybody yet. */
export function mayPass({ code, facts }: ApiError): boolean {
  return code === 'noQuorum' || passing.has(facts['reason']);
}

const refusalWords: Readonly<Record<OperationRefusal, DisplayText>> = {
  notLeader: membershipMessages.doesNotLead,
  full: membershipMessages.tooMuchWaiting,
  handingOver: membershipMessages.leadershipBeingHanded,
  changing: membershipMessages.lastChangeMembers,
  unknownMember: membershipMessages.knowsNoSuch,
  alreadyMember: membershipMessages.memberAlready,
  notVoter: membershipMessages.noVoter,
  notLearner: membershipMessages.noLearner,
  lagging: membershipMessages.lagsTooFar,
  wouldLoseQuorum: membershipMessages.votersWouldRemain,
  lastVoter: membershipMessages.onlyVoter,
  removedSeat: membershipMessages.seatGivenUp,
  mayNotLead: membershipMessages.repairsLogFenced,
  alreadyLeader: membershipMessages.leadsAlready,
  snapshotUnderWay: membershipMessages.snapshotBeingTaken,
  nothingApplied: membershipMessages.thereNothingNew,
};

/** What a member answered instead of doing what it was asked. */
export function refusedByMember(
  { asked, about }: { readonly asked: number; readonly about: number },
  refusal: OperationRefusal,
): ApiError {
  if (refusal === 'alreadyLeader') return leadsAlready(about);
  return refused(
    refusal,
    {
      what: membershipMessages.memberRefused({
        asked,
        asked2: asked === about ? '' : membershipMessages.aboutMember({ about }),
        refusalWords: refusalWords[refusal],
      }),
      meaning: membershipMessages.membersDecideThis,
      todo: membershipMessages.lookAtMuster3,
    },
    { asked, member: about },
  );
}

function leadsAlready(member: number): ApiError {
  return refused(
    'alreadyLeader',
    {
      what: membershipMessages.memberLeadsAlready({ member }),
      meaning: membershipMessages.thereNothingHand,
      todo: membershipMessages.forAnotherLeader,
    },
    { asked: member, member },
  );
}
