/** The sentences that precede the steps of a plan. A loss comes first. */
import { isListId } from '#api/outage/repair-plan.ts';
import { hex } from '#base/ids.ts';
import type { DisplayText } from '#i18n/message.ts';
import { membershipPlanMessages } from '#i18n/messages/membership-plan.en.ts';
import { planMessages as messages } from '#i18n/messages/plan.en.ts';
import type { ChosenRepair } from './choose-repair.ts';
import { leftOutBy } from './left-out.ts';
import { openDiscrepancies } from './losses.ts';
import { memberName, memberNames } from './names.ts';
import { isServing, missingFrom, reachedZxid, wasCopiedLater } from './predicates.ts';
import type { Member, RepairSituation } from './situation.ts';
import { retiredTexts } from './verification.ts';

const copiesOf = ({ members }: RepairSituation) =>
  members.flatMap((member) => (member.data.files ? [{ member, files: member.data.files }] : []));

/** Damaged files count only if no intact ones are as new. */
export function newestMembers(situation: RepairSituation): readonly Member[] {
  const { members } = situation;
  const unsaved = members.filter(({ hasUnsavedTree }) => hasUnsavedTree);
  if (unsaved.length > 0 && !members.some((it) => isServing(it) && it.isIntact)) return unsaved;
  const copies = copiesOf(situation);
  const newest = copies
    .filter(
      ({ member, files }) =>
        files.lastZxid > 0 &&
        !copies.some((other) => missingFrom(other.files, files).proposals) &&
        copies.every(
          (other) =>
            missingFrom(files, other.files).writes === 0 ||
            (isServing(member) && wasCopiedLater(files, other.files, isServing(other.member))),
        ),
    )
    .map(({ member }) => member);
  const intact = newest.filter(({ isIntact }) => isIntact);
  return intact.length > 0 ? intact : newest;
}

/** The servers that must not be started or restarted before a step says so. */
export function waitingMembers(
  { kind, actions }: ChosenRepair,
  { members, omitted }: RepairSituation,
): readonly Member[] {
  const first = actions.find((action) => action.kind === 'start')?.member;
  const isUnchanged = actions.every((it) => it.member !== first || !['clear', 'install'].includes(it.kind));
  return [...members, ...omitted].filter(
    (member) =>
      kind !== 'advice' &&
      (member.hasUnsavedTree || (!isServing(member) && !(member === first && isUnchanged))),
  );
}

function dataTexts({ kind }: ChosenRepair, situation: RepairSituation): readonly DisplayText[] {
  const [copies, newest] = [copiesOf(situation), newestMembers(situation)];
  if (newest.some(({ hasUnsavedTree }) => hasUnsavedTree))
    return [messages.newestInMemory({ servers: memberNames(newest) })];
  const best = newest[0]?.data.files;
  const found = { servers: memberNames(newest), zxid: hex(best === undefined ? 0 : reachedZxid(best)) };
  const lacksEarlier =
    openDiscrepancies(situation).length > 0 &&
    situation.earlier?.copies.some((it) => best !== undefined && missingFrom(best, it).writes > 0);
  const ofServers = copies.length === situation.members.length ? messages.newest : messages.newestSoFar;
  const where = (lacksEarlier ? messages.newestOfServers : ofServers)(found);
  const isInCopy =
    copies.length === situation.members.length && situation.earlier?.copies.some((it) => it.lastZxid > 0);
  const withoutData = isInCopy ? messages.newestInCopy : messages.newestUnknown;
  const nowhere = copies.some(({ files }) => files.lastZxid > 0) ? messages.newestSplit : withoutData;
  const others = copies.flatMap(({ member, files }) => {
    const [server, missing] = [memberName(member), best && missingFrom(files, best)];
    if (member.hasUnsavedTree) return messages.isUnsaved({ server });
    if (!member.isIntact) return files.misplaced.length > 0 ? [] : messages.isDamaged({ server });
    if (member.data.kind === 'empty') return messages.isEmpty({ server });
    if (!missing?.writes || newest.includes(member)) return [];
    return (kind === 'repair' && missing.isContinuation ? messages.isBehind : messages.isStale)({
      server,
      count: missing.writes,
    });
  });
  return [best === undefined ? nowhere : where, ...others];
}

/** `hasServed`: a log or an earlier copy shows that a server has served before. */
export function summarize(
  repair: ChosenRepair,
  situation: RepairSituation,
  hasServed: boolean,
): readonly DisplayText[] {
  const { kind, reasons, loss, confirm } = repair;
  const { members, omitted, faults } = situation;
  if (situation.foreign.length > 0 && loss) return [...loss.texts, messages.confirmDisk({ id: loss.id })];
  if (situation.foreign.length > 0 || repair.decision === 'unmountedVolume') return reasons;
  const waiting = waitingMembers(repair, situation);
  const isNew =
    kind === 'evidence' &&
    copiesOf(situation).length === 0 &&
    !faults.some((it) => it.needsData) &&
    !hasServed;
  const notes: readonly (readonly [unknown, DisplayText])[] = [
    [isNew, messages.newInstallation],
    [omitted.length, messages.omitted({ servers: memberNames(omitted) })],
    [kind === 'repair' && members.some(({ isCopied }) => isCopied), messages.keepEvidence],
    [
      members.some(({ site }) => site.supervisor === 'manual' && site.deploymentName !== 'windows'),
      messages.unknownDeployment,
    ],
  ];
  const data = [
    ...dataTexts(repair, situation),
    ...(waiting.length === 0 ? [] : [messages.doNotStart({ servers: memberNames(waiting) })]),
  ];
  const { choices = [] } = repair;
  const ways =
    choices.length > 0
      ? choices.map(messages.choice)
      : [(isListId(confirm) ? membershipPlanMessages.confirm : messages.confirm)({ id: confirm })];
  return [
    ...(loss?.texts ?? []),
    ...(confirm === null ? [] : ways),
    ...(repair.decision === 'chooseHistory' ? [...reasons, ...data] : [...data, ...reasons]),
    ...proposalNotes(repair, situation),
    ...retiredTexts(situation),
    ...notes.flatMap(([isShown, text]) => (isShown ? [text] : [])),
  ];
}

/**
 * Summarizes a plan for an operator who does not run the steps: the loss, where the newest data is, and why this plan
 * was chosen.
 */
export function briefSummary(repair: ChosenRepair, situation: RepairSituation): readonly DisplayText[] {
  const { loss, reasons, kind } = repair;
  if (kind === 'advice' || ['foreignInput', 'unloadedData', 'unmountedVolume'].includes(repair.decision))
    return repair.decision === 'foreignInput' && loss ? loss.texts : reasons;
  return [
    ...(loss?.texts ?? []),
    ...situation.members.flatMap((it) =>
      it.isStalled ? messages.isStalled({ server: memberName(it) }) : [],
    ),
    ...(repair.decision === 'olderData' ? [] : dataTexts(repair, situation).slice(0, 1)),
    ...reasons,
    ...proposalNotes(repair, situation),
    ...retiredTexts(situation),
  ];
}

const proposalNotes = (repair: ChosenRepair, situation: RepairSituation) =>
  repair.kind === 'repair' ? leftOutBy(repair, situation) : [];
