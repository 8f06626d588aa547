/** The named facts from which `decision-table.ts` chooses a repair. */

import { ok } from '#base/result.ts';
import { endIdOf, isGivenUp, memoryLoss, openDiscrepancies, recoveryOutline, stopLoss } from './losses.ts';
import {
  canLead,
  formsQuorum,
  hasFaultWithoutCause,
  hasProposals,
  holds,
  includes,
  isAheadOnlyInOldFiles,
  isComplete,
  isDiscarded,
  isDown,
  isListed,
  isServing,
  isUnknown,
  isVoter,
  missingFrom,
  needsRepair,
  wasCopiedLater,
} from './predicates.ts';
import { restoredEndId } from './refused-clients.ts';
import type { Member, Recovery, RepairSituation } from './situation.ts';
import { hasRepairableFailure } from './verification.ts';

export type Facts = Awaited<ReturnType<typeof computeFacts>>;
export type Quorum = ReturnType<typeof quorumFacts>;

export async function computeFacts(situation: RepairSituation) {
  const { members, faults, earlier, survivor, confirmed } = situation;
  const leaders = members.filter(({ isLeader }) => isLeader);
  const [leader] = leaders;
  const quorum = leader !== undefined && leaders.length === 1 ? quorumFacts(leader, situation) : null;
  const disks = diskFacts(situation);
  const open = openDiscrepancies(situation);
  const importable = open.filter(({ kind }) => kind === 'znodes');
  const lacksEarlierTransactions = open.some(({ kind }) => kind === 'transactions');
  /** A serving quorum lacks writes that another server or the earlier evidence has. */
  const quorumLacksWrites =
    !!quorum?.source && (quorum.ahead.length > 0 || importable.length > 0 || lacksEarlierTransactions);
  /** An import adds znodes while the quorum serves. It cannot replace transactions that the earlier evidence had. */
  const canImportMissingWrites = quorumLacksWrites && !lacksEarlierTransactions;
  /** No quorum serves, and the data must be combined: no voter has all of it, or a person has named a survivor. */
  const needsRecovery =
    disks.isAtRest && disks.unknown.length === 0 && (disks.complete.length === 0 || survivor !== null);
  /** A person has chosen the quorum's history. An import that was left undone does not reopen that choice. */
  const isQuorumHistoryChosen =
    quorum?.ahead.length === 0 && importable.every((it) => isGivenUp(it, situation));
  /** There are several leaders, or no majority would keep serving during the repair. The preview shows what a stop loses. */
  const mayNeedFullStop =
    disks.unknown.length === 0 && (leaders.length > 1 || quorum?.survivesRepair === false);
  const needsPreview = needsRecovery || quorumLacksWrites || mayNeedFullStop;
  const preview = needsPreview ? await previewOf(situation, isQuorumHistoryChosen) : undefined;
  const recovery = preview?.ok ? preview.value : null;
  const isRecoveryConfirmed = recovery !== null && confirmed.includes(recoveryOutline(recovery));
  const needsChoice =
    survivor === null &&
    !isQuorumHistoryChosen &&
    !isRecoveryConfirmed &&
    !!recovery?.branches.some(({ paths }) => paths.changedInBoth.length > 0);
  return {
    ...situation,
    ...disks,
    ...memoryFacts(situation),
    leaders,
    /** The quorum is null unless there is exactly one leader. */
    quorum,
    quorumLacksWrites,
    needsRecovery,
    preview,
    recovery,
    /** Two histories have changed the same znode. */
    needsChoice,
    /** A person has accepted this recovery together with the stop that preceded it. */
    isRecoveryConfirmed,
    /** The recovery that keeps the quorum's history, if an import can add the changes of the others. */
    merge: canImportMissingWrites && quorum && recovery ? await findMerge(quorum, recovery, situation) : null,
    stopLoss: stopLoss(situation, recovery),
    /** What was known before, and no plan can bring back. */
    irreparable: open.filter(({ kind }) => kind !== 'znodes' && kind !== 'transactions'),
    needsRepair:
      hasFaultWithoutCause(situation) ||
      faults.some((fault) => needsRepair(fault, situation)) ||
      (earlier !== null && hasRepairableFailure(situation)),
    /** The leaders whose configuration lists no servers. */
    standalones: leaders.filter(({ isConfiguredStandalone }) => isConfiguredStandalone),
    /** A full disk leaves invalid snapshots, and with `autopurge` a start then deletes the valid ones. */
    hasDataFault: members.some((member) =>
      member.faults.some((it) => it.needsData || it.cause === 'diskFull'),
    ),
    wrongFolders: members.filter(
      (it) =>
        isDown(it) &&
        !it.hasUnsavedTree &&
        (it.data.files?.misplaced.length || it.faults.some((fault) => fault.changesFolders)),
    ),
  };
}

function diskFacts(situation: RepairSituation) {
  const { members, earlier, smallestMajority } = situation;
  const voters = members.filter(isVoter);
  const copies = [...members.flatMap(({ data }) => data.files ?? []), ...(earlier?.copies ?? [])];
  const mayBeServing = members.filter(({ state, role }) => state === 'unknown' && role !== 'observer');
  return {
    voters,
    unknown: members.filter(isUnknown),
    complete: voters.filter((member) => isComplete(member, situation) && canLead(member, situation)),
    /** The files in the evidence are final, because no quorum can have committed anything since. */
    isAtRest: !members.some(isServing) && mayBeServing.length < smallestMajority,
    hasDuplicateIds: new Set(voters.map(({ id }) => id)).size < voters.length,
    hasTransactions: copies.some(({ lastZxid }) => lastZxid > 0),
    /** A volume for the logs is configured, but no copy has a log. */
    lacksLogVolume:
      earlier === null &&
      !copies.some(({ hasLogs }) => hasLogs) &&
      members.some(({ site }) => site.dataDir !== site.dataLogDir),
  };
}

function memoryFacts(situation: RepairSituation) {
  const { members, majority, confirmed } = situation;
  const unsaved = members.filter(({ hasUnsavedTree }) => hasUnsavedTree);
  const waiting = unsaved.filter((member) => !isServing(member));
  const newest = Math.max(0, ...waiting.map(({ memoryZxid }) => memoryZxid ?? 0));
  const others = members.filter((member) => !waiting.includes(member));
  const loss = waiting.length === 0 ? undefined : memoryLoss(waiting, situation);
  return {
    /** These servers serve a tree that their files cannot produce. */
    unsaved: unsaved.filter(isServing),
    /**
     * These servers run without a quorum, so their tree cannot be compared with any disk. Two histories can have
     * equal zxids.
     */
    unsavedWithoutQuorum: waiting,
    memoryLoss: loss,
    isMemoryAtRisk: loss !== undefined && !confirmed.includes(loss.id),
    /** Empty servers can complete a quorum with those in `unsavedWithoutQuorum`, and no disk has later transactions. */
    canFormQuorumAroundMemory:
      waiting.length < majority &&
      members.filter(isVoter).length >= majority &&
      waiting.every((member) => isVoter(member) && member.memoryZxid !== null) &&
      others.every(
        (member) =>
          isDown(member) && !member.hasUnsavedTree && (member.data.files?.lastZxid ?? newest) < newest,
      ),
  };
}

const hasWrongTree = ({ faults }: Member) => faults.some(({ cause }) => cause === 'incompleteTree');

/** Writes that are only in the old files of a serving member can be imported while it keeps serving. */
const servesOtherHistory = (member: Member) =>
  member.faults.some(({ cause }) => cause === 'quorumLacksTransactions') && !isAheadOnlyInOldFiles(member);

/** A list that differs is no reason to stop a member that serves. The verdict says whether it would start again. */
const isFaulty = (member: Member) =>
  member.faults.some(({ affects }) => affects === 'server') ||
  servesOtherHistory(member) ||
  hasWrongTree(member) ||
  member.isStalled ||
  (!isUnknown(member) && !member.isIntact);

function quorumFacts(leader: Member, situation: RepairSituation) {
  const { members } = situation;
  // A follower needs the leader's quorum port. A restart does not open it.
  const isolated = members.filter(
    (member) =>
      member.state === 'running' && member.blockedPorts.some((it) => it.id === leader.id && it.isQuorumPort),
  );
  const targets = members.filter(
    (member) =>
      isListed(member) &&
      ((isDown(member) && !isolated.includes(member)) || isFaulty(member)) &&
      !(isUnknown(member) && member.wasCollected),
  );
  // Only the files of the other voters show whether one of them has lost what a target still has.
  const needsWitnesses = (member: Member) =>
    hasProposals(member, leader) ||
    member.data.files?.branches?.some(({ doubt }) => doubt?.kind === 'noMajority');
  const witnesses = targets.some(needsWitnesses)
    ? members.filter((it) => isVoter(it) && !it.wasCollected)
    : [];
  const needed = [leader, ...witnesses, ...(targets.length > 0 ? targets : members)];
  const serving = members.filter((member) => isServing(member) && isVoter(member));
  const healthy = serving.filter((member) => member.isIntact && !isFaulty(member));
  const source = isFaulty(leader) ? healthy[0] : leader;
  const reference = (source ?? leader).data.files;
  const isLater = ({ data: { files } }: Member) =>
    files !== undefined &&
    reference !== undefined &&
    !includes(reference, files) &&
    wasCopiedLater(reference, files, false);
  const voters = members.filter(
    (member) => isVoter(member) && (isServing(member) || targets.includes(member)),
  );
  const canSpare = (member: Member, among: readonly Member[]) =>
    formsQuorum(
      among.filter((other) => other !== member),
      situation,
    );
  const followers = targets.filter((member) => member !== leader && isServing(member));
  // Servers 1 and 2 have missed a `reconfig`, and have elected a leader by their old list.
  const isObsolete = !isListed(leader) || leader.otherVoters !== null;
  return {
    leader,
    isObsolete,
    /** The running servers that cannot connect to the leader. */
    isolated,
    /** The members that are down or faulty. One whose collection has failed is left for a later plan. */
    targets,
    healthy,
    /** A serving voter whose files have the quorum's tree. */
    source,
    unknown: members.filter((member) => needed.includes(member) && isUnknown(member)),
    /** These servers have transactions that the source lacks. */
    ahead: members.filter(
      (member) =>
        source !== undefined &&
        !isUnknown(member) &&
        !holds(source, member) &&
        !isDiscarded(member, situation),
    ),
    isCopyOutdated: !leader.hasUnsavedTree && targets.some((member) => !isServing(member) && isLater(member)),
    /** The followers that can receive the leader's memory one at a time, while a majority keeps serving. */
    canReceiveTree:
      leader.hasUnsavedTree &&
      !hasWrongTree(leader) &&
      [leader, ...followers].every((it) => canSpare(it, serving))
        ? followers
        : [],
    /** A majority with the correct tree keeps serving while each target is repaired. */
    survivesRepair:
      source !== undefined &&
      !isObsolete &&
      (isFaulty(leader)
        ? formsQuorum(healthy, situation) &&
          serving.every((member) => member === leader || healthy.includes(member))
        : followers.filter(isVoter).every((member) => canSpare(member, voters))),
  };
}

/** A history that a person has chosen to do without is never imported. */
async function previewOf(situation: RepairSituation, keepsLeader: boolean) {
  const { members, foreign, confirmed, previewRecovery } = situation;
  const preview =
    members.length > 0 && foreign.length === 0
      ? await previewRecovery?.(keepsLeader, restoredEndId(situation))
      : undefined;
  if (!preview?.ok) return preview;
  return ok({
    ...preview.value,
    branches: preview.value.branches.filter(({ endId }) => !confirmed.includes(endId)),
  });
}

async function findMerge(
  quorum: Quorum,
  recommended: Recovery,
  situation: RepairSituation,
): Promise<Recovery | null> {
  if (keepsHistory(quorum, recommended)) return recommended;
  const own =
    situation.survivor === null && recommended.survivor !== null
      ? await previewOf(situation, true)
      : undefined;
  return own?.ok && keepsHistory(quorum, own.value) ? own.value : null;
}

function keepsHistory({ leader, source }: Quorum, { copies, plan }: Recovery): boolean {
  const { files } = leader.data;
  if (files === undefined || source !== leader) return false;
  const own = copies.filter((it) => endIdOf(Number(it.lastZxid), it.lastTimeMs ?? 0) === files.endId);
  const isBehind = [...files.lacks.keys()].some((other) => {
    const { isContinuation, writes } = missingFrom(files, other);
    return isContinuation && writes > 0 && !wasCopiedLater(files, other, true);
  });
  return own.length > 0 && own.every(({ history }) => history === plan.history) && !isBehind;
}
