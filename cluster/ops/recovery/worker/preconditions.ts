/** Safety checks for forced quorum recovery and for rebuilding from a backup. */
import type { RecoveryRefusal as Refusal } from '../../../api/recovery.ts';
import { type DisplayText, termText } from '../../../base/i18n/message.ts';
import { recoveryMessages } from '../../../base/i18n/messages/recovery.en.ts';
import { isVoter, type Membership, wasRemoved } from '../../../base/membership.ts';
import type { Inspection } from '../../../wal/offline/inspect.ts';
import { directoryName, type Survey, type Surveyed } from './survey.ts';

/** Returns the reasons to reject this survivor, if any. */
export function againstRecovery(survivor: number, survey: Survey): readonly Refusal[] {
  const chosen = survey.members.find(({ member }) => member === survivor);
  if (chosen === undefined) return [unknown(survivor, survey)];
  const running = survey.isSupervised ? [] : survey.running.map(stillRunning);
  const furthest = recommended(survey);
  const unfit = unfitness(chosen, furthest);
  if (unfit !== null) return [...running, unfit];
  const starting = majorityThatStarts(survey);
  if (starting !== null) return [...running, majorityStarts(starting)];
  if (furthest !== null && furthest !== survivor) return [...running, notFurthest(survivor, furthest)];
  return running;
}

/** Rejects a rebuild while any data directory is usable, because it has writes that a backup lacks. */
export function againstRefounding(survey: Survey): readonly Refusal[] {
  const running = survey.isSupervised ? [] : survey.running.map(stillRunning);
  const starting = majorityThatStarts(survey);
  const furthest = recommended(survey);
  if (starting !== null) return [...running, majorityStarts(starting)];
  return furthest === null ? running : [...running, survivorLeft(furthest)];
}

/** The most up-to-date readable member. Ties go to an undamaged directory. */
export function recommended({ comparison, members }: Survey): number | null {
  return members.find(({ member }) => directoryName(member) === comparison.recommended)?.member ?? null;
}

/** A learner qualifies if it is the most up to date, because it then has every surviving acknowledged write. */
function unfitness({ member, record, finding }: Surveyed, furthest: number | null): Refusal | null {
  if (record.standing === 'lost') return givenUp(member);
  if (finding.kind === 'absent' || finding.kind === 'empty') return nothingThere(member, finding.kind);
  if (finding.kind === 'foreign') return otherDirectory(member);
  if (finding.kind === 'unreadable') {
    const { what, meaning, file } = finding.error;
    return {
      code: 'unreadable',
      what: recoveryMessages.directoryUnreadable({ member, problem: what, file }),
      meaning,
      todo: recoveryMessages.damagedSurvivorAdvice,
    };
  }
  const { identity, membership: known } = finding.inspection;
  const seat = { id: identity.member, incarnation: identity.incarnation };
  if (wasRemoved(known.membership, seat)) return givenUp(member);
  if (member !== furthest && !isVoter(known.membership, seat.id)) return notVoter(member);
  return finding.state.ok ? null : notReplayable(member, finding.state.error);
}

/** Returns the startable members if they form a quorum and at least one can lead without first being repaired. */
export function majorityThatStarts(survey: Survey): readonly number[] | null {
  const furthest = survey.members.find(({ member }) => member === recommended(survey))?.finding;
  if (furthest?.kind !== 'readable') return null;
  const { membership } = furthest.inspection.membership;
  const able = survey.members.filter((one) => starts(one, { membership, last: furthest.inspection.last }));
  if (!able.some(mayLead)) return null;
  const starting = able.map(({ member }) => member);
  const isMajority = (seats: Membership['voters']): boolean =>
    seats.filter(({ id }) => starting.includes(id)).length * 2 > seats.length;
  const alsoOfTheOld = membership.outgoing.length === 0 || isMajority(membership.outgoing);
  return isMajority(membership.voters) && alsoOfTheOld ? starting : null;
}

/**
 * Whether the member can start and vote for the most up-to-date member, whose log must cover any entries it
 * lost.
 */
function starts(
  { member, finding, record, livesSeen }: Surveyed,
  furthest: { readonly membership: Membership; readonly last: Inspection['last'] },
): boolean {
  if (finding.kind !== 'readable' || record.standing === 'lost' || !finding.state.ok) return false;
  const { identity, fenced, votingBound, lives }: Inspection = finding.inspection;
  if (lives < livesSeen) return false;
  const isSeat = [...furthest.membership.voters, ...furthest.membership.outgoing].some(
    (seat) => seat.id === member && seat.incarnation === identity.incarnation,
  );
  return isSeat && fenced === null && isReached(votingBound, furthest.last);
}

/** As in Raft's `mayCampaign`, a member that needs repair cannot be a candidate. */
function mayLead({ finding }: Surveyed): boolean {
  return finding.kind === 'readable' && finding.inspection.votingBound === null;
}

function isReached(bound: Inspection['votingBound'], last: Inspection['last']): boolean {
  if (bound === null) return true;
  if (bound.kind === 'unknown') return false;
  return last.term > bound.term || (last.term === bound.term && last.index >= bound.index);
}

function unknown(member: number, { members }: Survey): Refusal {
  return {
    code: 'unknownMember',
    what: recoveryMessages.unknownMember({ member, members: members.map((one) => one.member).join(', ') }),
    meaning: recoveryMessages.unknownMemberDetail,
    todo: recoveryMessages.unknownMemberAdvice,
  };
}

function stillRunning(member: number): Refusal {
  return {
    code: 'stillRunning',
    what: recoveryMessages.stillRunning({ member }),
    meaning: recoveryMessages.stillRunningDetail,
    todo: recoveryMessages.stillRunningAdvice,
  };
}

function givenUp(member: number): Refusal {
  return {
    code: 'givenUp',
    what: recoveryMessages.memberRemoved({ member }),
    meaning: recoveryMessages.memberRemovedDetail,
    todo: recoveryMessages.memberRemovedAdvice({ member }),
  };
}

function nothingThere(member: number, state: 'absent' | 'empty'): Refusal {
  return {
    code: 'nothingThere',
    what: recoveryMessages.directoryMissing({ member, state: termText(state) }),
    meaning: recoveryMessages.nothingToRecover,
    todo: recoveryMessages.directoryMissingAdvice,
  };
}

function otherDirectory(member: number): Refusal {
  return {
    code: 'otherDirectory',
    what: recoveryMessages.identityMismatch({ member }),
    meaning: recoveryMessages.identityMismatchDetail,
    todo: recoveryMessages.identityMismatchAdvice,
  };
}

function notVoter(member: number): Refusal {
  return {
    code: 'notVoter',
    what: recoveryMessages.notVoter({ member }),
    meaning: recoveryMessages.notVoterDetail,
    todo: recoveryMessages.notVoterAdvice,
  };
}

function notReplayable(member: number, problem: DisplayText): Refusal {
  return {
    code: 'notReplayable',
    what: recoveryMessages.replayFailed({ member, problem }),
    meaning: recoveryMessages.replayFailedDetail,
    todo: recoveryMessages.damagedSurvivorAdvice,
  };
}

function majorityStarts(members: readonly number[]): Refusal {
  return {
    code: 'majorityStarts',
    what: recoveryMessages.quorumAvailable({ count: members.length, members: members.join(', ') }),
    meaning: recoveryMessages.quorumAvailableDetail,
    todo: recoveryMessages.quorumAvailableAdvice,
  };
}

function survivorLeft(survivor: number): Refusal {
  return {
    code: 'survivorLeft',
    what: recoveryMessages.survivorExists({ survivor }),
    meaning: recoveryMessages.survivorExistsDetail,
    todo: recoveryMessages.recoverFromSurvivor({ survivor }),
  };
}

function notFurthest(survivor: number, furthest: number): Refusal {
  return {
    code: 'notFurthest',
    what: recoveryMessages.survivorBehind({ recommended: furthest, survivor }),
    meaning: recoveryMessages.survivorBehindDetail,
    todo: recoveryMessages.recoverFromSurvivor({ survivor: furthest }),
  };
}
