/** Decides whether one quorum of all servers serves, and has on disk, everything that was known before the repair. */

import { assert } from '#base/assert.ts';
import { hex } from '#base/ids.ts';
import { type DisplayText, joinText } from '#i18n/message.ts';
import { membershipPlanMessages } from '#i18n/messages/membership-plan.en.ts';
import { planMessages as messages } from '#i18n/messages/plan.en.ts';
import { verdictMessages } from '#i18n/messages/verdict.en.ts';
import { leftOutTexts, rangeText, unheldRanges } from './left-out.ts';
import { membershipChange } from './list-consent.ts';
import { openDiscrepancies } from './losses.ts';
import { memberName, memberNames } from './names.ts';
import { olderDataLoss, openOlderData } from './older-data.ts';
import { holds, includes, isDiscarded, isListed, isServing, isVoter } from './predicates.ts';
import { refusedClientsTexts } from './refused-clients.ts';
import { shortfallText } from './shortfall.ts';
import type { Member, RepairSituation } from './situation.ts';
import { differenceTexts } from './start-check.ts';
import { abandonedRepairTexts, describeRepair, openRepairs } from './unfinished-repairs.ts';
import { unmountedTexts } from './unmounted-volumes.ts';

/** The reasons why the verification fails. There are none if the data is verified. */
export const verificationFailures = (situation: RepairSituation): readonly DisplayText[] =>
  failuresWith(openOlderData(situation)?.texts ?? [], situation);

/** If no file has the missing data, a decision is needed instead of a repair. */
export const hasRepairableFailure = (situation: RepairSituation): boolean =>
  failuresWith([], situation).length > 0;

function failuresWith(olderData: readonly DisplayText[], situation: RepairSituation): readonly DisplayText[] {
  const { members, topology } = situation;
  const listed = members.filter(isListed);
  const [leader, rival] = members.filter(({ isLeader }) => isLeader);
  const discrepancies = [
    ...unmountedTexts(situation),
    ...differenceTexts(members, { losesSecurity: true }),
    ...olderData,
    ...openDiscrepancies(situation).map(({ what }) => what),
    ...openRepairs(situation).map(describeRepair),
    ...(membershipChange(situation)?.texts ?? []),
  ];
  if (situation.foreign.length > 0) return situation.foreign;
  if (topology === 'unknown') return [messages.needsList];
  if (leader === undefined || rival !== undefined) return [messages.noSingleLeader, ...discrepancies];
  const hasOwnWrites = (member: Member) =>
    member.data.kind === 'known' && !holds(leader, member) && !isDiscarded(member, situation);
  return [
    ...discrepancies,
    ...members.flatMap((member) =>
      listed.includes(member) || hasOwnWrites(member) ? (failureOf(member, leader, situation) ?? []) : [],
    ),
  ];
}

function failureOf(member: Member, leader: Member, { earlier }: RepairSituation): DisplayText | null {
  const server = memberName(member);
  if (!isServing(member)) return messages.isNotServing({ server });
  if (member.isStalled) return messages.isStalled({ server });
  if (member.data.kind === 'unknown')
    return joinText([messages.isUnknown({ server }), ...member.data.reasons.slice(0, 1)], ' ');
  const [own, leaders] = [member.data.files, leader.data.files];
  if (own.shortfall !== undefined) return shortfallText(server, own.shortfall);
  if (member.hasUnsavedTree) return messages.isUnsaved({ server });
  if (!member.isIntact) return messages.isDamaged({ server });
  // The leader's own failure is listed instead.
  if (leaders === undefined || !leader.isIntact) return null;
  const hasEarlier = (earlier?.copies ?? []).every((copy) => includes(own, copy) || !includes(leaders, copy));
  return holds(leader, member) && holds(member, leader) && hasEarlier && !leaders.lacks.get(own)?.proposals
    ? null
    : messages.differsFromLeader({ server, zxid: hex(own.lastZxid), other: hex(leaders.lastZxid) });
}

/** Everything that a successful verification does not cover. */
export function givenUpTexts(situation: RepairSituation): readonly DisplayText[] {
  const { earlier, omitted } = situation;
  const ranges = unheldRanges(situation).map(rangeText).join(', ');
  return [
    ...abandonedRepairTexts(situation),
    ...(olderDataLoss(situation)?.texts ?? []),
    ...(earlier?.discrepancies ?? []).map(({ what }) => what),
    ...leftOutTexts(situation, { isFinal: true }),
    ...(ranges === '' ? [] : [messages.givenUpRanges({ ranges })]),
    ...(omitted.length === 0 ? [] : [messages.givenUpServers({ servers: memberNames(omitted) })]),
  ];
}

/** A named server stays down, and may be a new one that cannot join. */
export const hasUnexplainedAbsence = ({ retired }: RepairSituation): boolean =>
  retired.some(({ status }) => status !== 'retired');

/** The named servers that the newest list omits and that do not serve. */
function absenceTexts({ retired, usesReconfig }: RepairSituation): readonly DisplayText[] {
  return (['notListed', 'notYetListed', 'retired'] as const).flatMap((kind) => {
    const names = retired.flatMap(({ id, name, status }) =>
      status === kind ? memberName({ id, site: { name } }) : [],
    );
    const describe = membershipPlanMessages[usesReconfig && kind !== 'retired' ? 'notInDynamicList' : kind];
    return names.length === 0 ? [] : describe({ count: names.length, servers: joinText(names, ', ') });
  });
}

function unlistedTexts({ members }: RepairSituation): readonly DisplayText[] {
  const unlisted = members.filter((member) => !isListed(member) && isServing(member));
  return unlisted.length === 0
    ? []
    : [membershipPlanMessages.servesUnlisted({ servers: memberNames(unlisted) })];
}

export const retiredTexts = (situation: RepairSituation): readonly DisplayText[] => [
  ...absenceTexts(situation),
  ...unlistedTexts(situation),
];

export interface EndState {
  /** Whether every server would start again. Otherwise the state is not verified. */
  readonly canRestart: boolean;
  /** Why not and the fix, or else the starts that could not be judged. */
  readonly texts: readonly DisplayText[];
}

interface VerdictOptions {
  readonly commits?: DisplayText;
  /** Replaces the sentence that says what was compared. */
  readonly heading?: DisplayText;
  /** A cause is still active, so the verdict does not say "Verified". */
  readonly hasCause?: boolean;
}

/**
 * No file shows whether the ensemble commits. Without `endState`, the servers' next starts were not judged, so the
 * data must have failed the verification.
 */
export function verdictText(
  situation: RepairSituation,
  endState?: EndState,
  { commits = messages.commitNotInFiles, heading, hasCause }: VerdictOptions = {},
): DisplayText {
  const { members, omitted, majority } = situation;
  const failures = verificationFailures(situation);
  if (failures.length > 0)
    return joinText([messages.notVerified, ...absenceTexts(situation), ...failures], ' ');
  assert(endState !== undefined, 'a verdict on verified data includes the next starts');
  const exceptions = givenUpTexts(situation);
  const verified = exceptions.length === 0 ? (heading ?? messages.verified) : messages.verifiedExcept;
  const isFragile = omitted.length > 0 && members.filter(isVoter).length === majority;
  // The start of a server that stays down was not judged.
  const hasAbsent = situation.retired.length + omitted.length > 0;
  const ofServing = (text: DisplayText) =>
    hasAbsent && text === verdictMessages.wouldStart ? verdictMessages.servingWouldStart : text;
  return joinText(
    [
      ...(endState.canRestart
        ? [hasCause || hasUnexplainedAbsence(situation) ? messages.causeRemains : verified]
        : endState.texts),
      ...exceptions,
      ...absenceTexts(situation),
      ...(isFragile ? [messages.noSpareVoter] : []),
      ...refusedClientsTexts(situation),
      commits,
      ...(endState.canRestart ? endState.texts.map(ofServing) : []),
      ...unlistedTexts(situation),
      ...differenceTexts(members, { losesSecurity: false }),
    ],
    ' ',
  );
}
