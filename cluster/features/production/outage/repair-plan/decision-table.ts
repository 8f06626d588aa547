/** The first row whose condition holds gives the repair, so each row may assume that those above it do not apply. */

import { assert } from '#base/assert.ts';
import type { DisplayText } from '#i18n/message.ts';
import { membershipPlanMessages } from '#i18n/messages/membership-plan.en.ts';
import { planMessages as messages } from '#i18n/messages/plan.en.ts';
import type { Repair } from './actions.ts';
import type { Facts, Quorum } from './facts.ts';
import { membershipChange } from './list-consent.ts';
import { discrepancyLoss, historyNotes } from './losses.ts';
import { memberName, memberNames } from './names.ts';
import { formsQuorum, isListed, isServing } from './predicates.ts';
import { chooseInQuorum } from './procedures/choose-in-quorum.ts';
import { blockedByListeners, restoreListeners } from './procedures/election-listener.ts';
import {
  askAboutRepair,
  askAgain,
  askForData,
  askForFiles,
  correctFolders,
  refuseForeignInput,
  stopAll,
  stopStandalones,
  withoutRepair,
} from './procedures/gather-evidence.ts';
import { restart } from './procedures/prepare-member.ts';
import { repairInQuorum } from './procedures/repair-in-quorum.ts';
import { recoverAll, startComplete } from './procedures/restore-quorum.ts';
import { forceSnapshots, formQuorumAroundMemory, resynchronizeFollowers } from './procedures/save-memory.ts';
import { hasShortfall, shortfallAdvice } from './shortfall.ts';
import { openRepairs } from './unfinished-repairs.ts';
import { lacksVolume, mountAdvice, unmountedTexts } from './unmounted-volumes.ts';

interface Row<Input extends readonly unknown[] = [Facts]> {
  readonly reason: string;
  readonly when: (...input: Input) => boolean;
  readonly repair: (...input: Input) => Repair;
}

/** A row that applies only if there is exactly one leader. */
const inQuorum = ({ reason, when, repair }: Row<[Quorum, Facts]>): Row => ({
  reason,
  when: (facts) => facts.quorum !== null && when(facts.quorum, facts),
  repair(facts) {
    assert(facts.quorum !== null, 'the row has a quorum');
    return repair(facts.quorum, facts);
  },
});

const blocked = (facts: Facts, ...reasons: readonly DisplayText[]) =>
  withoutRepair('blocked', facts, ...reasons);
const keepsServing = (quorum: Quorum, facts: Facts) => quorum.survivesRepair && !facts.quorumLacksWrites;

const hasStrayStandalones = ({ leaders, standalones }: Facts) =>
  leaders.length > 1 && leaders.length - standalones.length === 1;

export const decisionTable = {
  foreignInput: {
    reason: 'A server or a copy of another ensemble must be neither changed nor used.',
    when: ({ foreign }) => foreign.length > 0,
    repair: refuseForeignInput,
  },
  unloadedData: {
    reason:
      'A session, a write or a synchronization could replace the transactions that a server has not loaded.',
    when: ({ members }) => members.some(hasShortfall),
    repair: ({ members }) => ({ kind: 'blocked', reasons: [shortfallAdvice(members)], actions: [] }),
  },
  unmountedVolume: {
    reason: 'The files below a mount point are not the data of the server, even if they load.',
    when: ({ members }) => members.some(lacksVolume),
    repair: (facts) => ({
      kind: 'blocked',
      reasons: [...unmountedTexts(facts), ...mountAdvice(facts)],
      actions: [],
    }),
  },
  onlyAdvice: {
    reason: 'No fault needs a start or a change of data.',
    when: ({ needsRepair }) => !needsRepair,
    repair: () => ({ kind: 'advice', reasons: [], actions: [] }),
  },
  noServers: {
    reason: 'The evidence names no server.',
    when: ({ members }) => members.length === 0,
    repair: (facts) => askForData([], facts),
  },
  wrongFolders: {
    reason: 'Every later command names the data folders, so they are corrected and read again first.',
    when: ({ wrongFolders }) => wrongFolders.length > 0,
    repair: correctFolders,
  },
  startStandalone: {
    reason: 'A standalone server overwrites no other copy, so a fault outside its data needs no comparison.',
    when: ({ topology, unknown, hasDataFault, members, earlier }) =>
      topology === 'standalone' &&
      unknown.length > 0 &&
      !hasDataFault &&
      earlier === null &&
      !members.some((it) => it.wasCollected),
    repair: ({ members }) => ({
      kind: 'repair',
      reasons: [messages.standaloneKeepsData],
      actions: members.flatMap((member) => restart(member, 'keep')),
    }),
  },
  unknownData: {
    reason:
      'Unknown data may be the only copy of a write. A quorum needs only that of the leader and the targets.',
    when: (facts) => (facts.quorum ?? facts).unknown.length > 0,
    repair: (facts) => askForData((facts.quorum ?? facts).unknown, facts),
  },
  quorumAroundMemory: {
    reason: 'A server without a quorum answers no client, so only a synchronization can read its memory.',
    when: (facts) => facts.isMemoryAtRisk && facts.canFormQuorumAroundMemory && facts.topology === 'ensemble',
    repair: formQuorumAroundMemory,
  },
  unreachableMemory: {
    reason: 'The rows below would stop a server whose tree is on no disk.',
    when: ({ isMemoryAtRisk }) => isMemoryAtRisk,
    repair: (facts) => ({ ...blocked(facts), loss: facts.memoryLoss }),
  },
  resynchronizeFollowers: inQuorum({
    reason: 'The leader keeps its memory until the disks of its followers are shown to have the tree.',
    when: ({ canReceiveTree }) => canReceiveTree.length > 0,
    repair: resynchronizeFollowers,
  }),
  outdatedLeaderCopy: inQuorum({
    reason: 'A server is ahead only within the leader’s epoch, which a later copy of the leader may explain.',
    when: ({ isCopyOutdated }) => isCopyOutdated,
    repair: (_, facts) => withoutRepair('evidence', facts, messages.leaderCopyOlder),
  }),
  noElectionListener: inQuorum({
    reason: 'A restart does not help a server that cannot receive the votes of the quorum.',
    when: (quorum, facts) => keepsServing(quorum, facts) && blockedByListeners(quorum, facts).length > 0,
    repair: restoreListeners,
  }),
  repairInQuorum: inQuorum({
    reason: 'The quorum has every transaction, and can spare each target in turn.',
    when: (quorum, facts) => keepsServing(quorum, facts) && quorum.targets.length > 0,
    repair: repairInQuorum,
  }),
  chooseInQuorum: inQuorum({
    reason: 'The quorum lacks committed writes. It keeps serving unless a person has chosen another history.',
    when: ({ survivesRepair }, { quorumLacksWrites, survivor, merge, confirmed, stopLoss }) =>
      survivesRepair &&
      quorumLacksWrites &&
      (survivor === null || merge !== null) &&
      !confirmed.includes(stopLoss.id),
    repair: (quorum, facts) => (facts.recovery === null ? askForFiles(facts) : chooseInQuorum(quorum, facts)),
  }),
  blockedPort: inQuorum({
    reason: 'A restart does not help a server that cannot connect to the leader.',
    when: (quorum, facts) => keepsServing(quorum, facts) && quorum.isolated.length > 0,
    repair: ({ isolated, leader }, facts) =>
      blocked(
        facts,
        ...isolated.map((member) => {
          const names = { server: memberName(member), leader: memberName(leader) };
          const ports = member.blockedPorts.filter(({ id }) => id === leader.id);
          return ports.some(({ isUnresolved }) => isUnresolved)
            ? messages.leaderUnresolved(names)
            : messages.portBlocked({ ...names, ports: ports.map(({ port }) => port).join(', ') });
        }),
      ),
  }),
  irreparableLoss: {
    reason: 'No file has something that was known before. A start or a verdict would accept that loss.',
    when: (facts) =>
      facts.irreparable.length > 0 &&
      (facts.quorum === null ? facts.isAtRest : keepsServing(facts.quorum, facts)),
    repair: (facts) => ({ ...blocked(facts), loss: discrepancyLoss(facts.irreparable, facts) }),
  },
  unfinishedRepair: inQuorum({
    reason: 'The service is restored, but a repair from another computer may still owe writes.',
    when: (quorum, facts) => keepsServing(quorum, facts) && openRepairs(facts).length > 0,
    repair: (_, facts) => askAboutRepair(facts),
  }),
  changedMembership: inQuorum({
    reason: 'The members are not those with which the repair began, and a verdict would accept that.',
    when: (quorum, facts) => keepsServing(quorum, facts) && membershipChange(facts) !== null,
    repair: (_, facts) => ({ ...blocked(facts), loss: membershipChange(facts) ?? undefined }),
  }),
  unlistedServer: inQuorum({
    reason: 'Only a person knows whether a server outside the leader’s list should join or leave.',
    when: (quorum, facts) => keepsServing(quorum, facts) && !facts.members.every(isListed),
    repair(_, facts) {
      const servers = memberNames(facts.members.filter((it) => !isListed(it)));
      if (facts.usesReconfig) return blocked(facts, messages.notInDynamicList({ servers }));
      const serving = facts.voters.filter(isServing);
      const hasAbsent = facts.omitted.length > 0 || serving.length < facts.voters.length;
      const needsAll = hasAbsent && !formsQuorum(serving.slice(1), facts);
      return blocked(
        facts,
        messages.notInList({ servers }),
        ...(needsAll ? [messages.noSpareForRestart] : []),
      );
    },
  }),
  unknownStateInQuorum: inQuorum({
    reason: 'A server has neither answered nor been shown to be down.',
    when: (quorum, facts) => keepsServing(quorum, facts) && !facts.members.every(isServing),
    repair: (_, facts) => askAgain(facts, messages.needsState),
  }),
  adviceInQuorum: inQuorum({
    reason: 'All servers serve the right data, so only the advice of their faults remains.',
    when: (quorum, facts) =>
      keepsServing(quorum, facts) && facts.members.some(({ faults }) => faults.length > 0),
    repair: (_, facts) => withoutRepair('advice', facts),
  }),
  stillSynchronizing: inQuorum({
    reason: 'All servers serve without a fault, but one was copied before it had caught up.',
    when: keepsServing,
    repair: (_, facts) => withoutRepair('evidence', facts, messages.stillSynchronizing),
  }),
  unknownBeforeStop: {
    reason: 'The rows below end the service or affect every server, which needs the data of all.',
    when: ({ unknown }) => unknown.length > 0,
    repair: (facts) => askForData(facts.unknown, facts),
  },
  forceSnapshots: {
    reason: 'The rows below stop serving servers, so each must first write its memory to its disk.',
    when: ({ unsaved, leaders }) => unsaved.length > 0 && leaders.length > 0,
    repair: forceSnapshots,
  },
  stopQuorum: inQuorum({
    reason:
      'The quorum lacks writes, intact servers or the newest list, and files in use cannot be combined.',
    when: () => true,
    repair({ survivesRepair, isObsolete }, facts) {
      if (isObsolete)
        return stopAll(facts, membershipPlanMessages.obsoleteQuorum({ roles: facts.serverList?.roles }));
      return stopAll(facts, survivesRepair ? messages.quorumBehind : messages.tooFewIntact);
    },
  }),
  stopStandalones: {
    reason: 'A server that runs standalone by mistake can be stopped without interrupting the quorum.',
    when: hasStrayStandalones,
    repair: stopStandalones,
  },
  stopSplitBrain: {
    reason: 'Each leader accepts writes that the others never see.',
    when: ({ leaders }) => leaders.length > 1,
    repair: (facts) => stopAll(facts, messages.twoLeaders({ servers: memberNames(facts.leaders) })),
  },
  unknownList: {
    reason: 'A majority cannot be counted without the server list.',
    when: ({ topology }) => topology === 'unknown',
    repair: (facts) => askAgain(facts, messages.needsList),
  },
  unknownState: {
    reason: 'A quorum may have committed transactions after the files were copied.',
    when: ({ isAtRest }) => !isAtRest,
    repair: (facts) => askAgain(facts, messages.needsState),
  },
  duplicateIds: {
    reason: 'The evidence does not show which of two servers has the wrong id.',
    when: ({ hasDuplicateIds }) => hasDuplicateIds,
    repair: (facts) => blocked(facts, messages.idsUnknown),
  },
  tooFewVoters: {
    reason: 'The remaining voters cannot form a quorum.',
    when: (facts) => !formsQuorum(facts.voters, facts),
    repair: (facts) => blocked(facts, messages.tooFewServers({ count: facts.majority })),
  },
  noTransactions: {
    reason: 'A start would serve an empty tree.',
    when: ({ hasTransactions }) => !hasTransactions,
    repair: (facts) => blocked(facts, messages.noTransactions),
  },
  noLogs: {
    reason: 'A start would serve the last snapshot, without the writes after it.',
    when: ({ lacksLogVolume, survivor }) => lacksLogVolume && survivor === null,
    repair: (facts) => blocked(facts, messages.noLogs),
  },
  startComplete: {
    reason: 'An intact voter has every transaction, and can be made to win the election.',
    when: ({ needsRecovery }) => !needsRecovery,
    repair: startComplete,
  },
  cannotRecover: {
    reason: 'The files must be combined, but `muster recover` cannot read them.',
    when: ({ recovery }) => recovery === null,
    repair: askForFiles,
  },
  chooseHistory: {
    reason: 'Only a person knows which of two values of a znode is right.',
    when: ({ needsChoice }) => needsChoice,
    repair(facts) {
      const { recovery } = facts;
      assert(recovery !== null, 'a choice of histories has a preview');
      const { history } = recovery.plan;
      return {
        ...blocked(facts, ...historyNotes(recovery), messages.chooseHistory({ history })),
        survivor: history,
      };
    },
  },
  recoverAll: {
    reason: 'Only the files of all servers together have every transaction.',
    when: () => true,
    repair: recoverAll,
  },
} satisfies Readonly<Record<string, Row>>;

export type Decision = keyof typeof decisionTable;

export function decide(facts: Facts): Repair & { readonly decision: Decision } {
  const found = Object.entries<Row>(decisionTable).find(([, { when }]) => when(facts));
  assert(found !== undefined, 'the last row always applies');
  return { ...found[1].repair(facts), decision: found[0] as Decision };
}
