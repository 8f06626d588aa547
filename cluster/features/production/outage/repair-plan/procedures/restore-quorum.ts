/** Forms a quorum when none is serving: around a server that has everything, or from the files of all. */
import { assert } from '#base/assert.ts';
import { majorityOf } from '#base/majority.ts';
import type { DisplayText } from '#i18n/message.ts';
import { dataRepairMessages } from '#i18n/messages/data-repair.en.ts';
import { membershipPlanMessages } from '#i18n/messages/membership-plan.en.ts';
import { planMessages as messages } from '#i18n/messages/plan.en.ts';
import { type Action, act, type Repair } from '../actions.ts';
import type { Facts } from '../facts.ts';
import { emptyMajorityLoss, recoveryLoss } from '../losses.ts';
import { memberName, memberNames } from '../names.ts';
import {
  formsQuorum,
  hasProposals,
  isComplete,
  isListed,
  isVoter,
  losesElection,
  smallestQuorum,
} from '../predicates.ts';
import type { Member } from '../situation.ts';
import { withoutRepair } from './gather-evidence.ts';
import {
  adviceFor,
  type DataHandling,
  handlingAmong,
  isReady,
  prepare,
  startInTurn,
  stopIfNeeded,
} from './prepare-member.ts';

/** An interrupted synchronization logs transactions without applying them. As leader, the server would discard them. */
const hasUnappliedLog = ({ memoryZxid, data }: Member) =>
  memoryZxid !== null && memoryZxid < (data.files?.lastZxid ?? 0);

/** A server with an outdated list joins last: its start may need a decision, and it counts another majority. */
const outdatedListEffort = ({ otherVoters, correctedList }: Member) =>
  (otherVoters ?? correctedList) ? 4 : 0;

const hasUnknownList = ({ processVoters }: Member) => processVoters === 'unknown';

/**
 * The voters that run before the first wait. A majority that runs has already failed to form a quorum, so one more is
 * started. A process with an unknown list may need all. The servers that lack transactions must still be too few to
 * elect a leader among themselves.
 */
function firstVoters(
  ordered: readonly Member[],
  facts: Facts,
  isRunning: (member: Member) => boolean,
): readonly Member[] {
  const { voters, complete } = facts;
  const smallest = smallestQuorum(ordered, facts);
  const isSafe = (some: readonly Member[]) =>
    !formsQuorum(
      some.filter((it) => !complete.includes(it)),
      facts,
    );
  if (smallest.some((it) => isRunning(it) && hasUnknownList(it))) {
    const first = [...smallest];
    for (const voter of ordered.filter((it) => isVoter(it) && outdatedListEffort(it) === 0))
      if (!first.includes(voter) && isSafe([...first, voter])) first.push(voter);
    return first;
  }
  const further = voters.filter(
    (it) => it.state === 'stopped' && it.isIntact && isSafe([...voters.filter(isRunning), it]),
  );
  return smallest.every(isRunning) ? [...smallest, ...further.slice(0, 1)] : smallest;
}

/**
 * A restart gives a process the list in its files. That needs a decision if the old list is unknown, or if the voters
 * that the new one omits are a majority of the old one, and so may have writes of their own.
 */
function listDoubtOf(restarted: readonly Member[], { members, voters }: Facts): DisplayText | undefined {
  if (restarted.length > 0)
    return membershipPlanMessages.unknownWithoutQuorum({ servers: memberNames(restarted) });
  const larger = members.filter(
    ({ processVoters: count }) => typeof count === 'number' && count - voters.length >= majorityOf(count),
  );
  return larger.length === 0
    ? undefined
    : membershipPlanMessages.countsMore({ servers: memberNames(larger) });
}

/**
 * Describes the blocked election links. The result is empty unless the measured ports leave no quorum. Of two
 * servers, the one with the higher id makes the connection.
 */
function cutElectionLinks(running: readonly Member[], facts: Facts): readonly DisplayText[] {
  const portOf = (from: Member, to: Member) =>
    (from.id ?? 0) > (to.id ?? 0)
      ? from.blockedPorts.find((it) => it.id === to.id && !it.isQuorumPort && !it.isRefused)?.port
      : undefined;
  const peersOf = (member: Member) => running.filter((it) => !portOf(it, member) && !portOf(member, it));
  if (running.some((member) => formsQuorum(peersOf(member), facts))) return [];
  const links = running.flatMap((from) =>
    running.flatMap((to) => {
      const port = portOf(from, to);
      return port
        ? messages.electionPortBlocked({ server: memberName(from), other: memberName(to), port })
        : [];
    }),
  );
  return [...links.slice(0, 3), messages.openElectionPorts];
}

function startReasons(source: Member, { members }: Facts): readonly DisplayText[] {
  if (members.length === 1) return [messages.standaloneKeepsData];
  const describe = members.some((it) => hasProposals(it, source))
    ? dataRepairMessages.startWithout
    : messages.startFirst;
  const outdated = members.filter(({ processVoters }) => typeof processVoters === 'number');
  return [
    describe({ source: memberName(source) }),
    ...(outdated.length === 0
      ? []
      : [membershipPlanMessages.runsWithOldList({ servers: memberNames(outdated) })]),
  ];
}

/** Forms the smallest majority around the complete servers, and then lets the others join one at a time. */
export function startComplete(facts: Facts): Repair {
  const { members, complete } = facts;
  const accepted = (member: Member) => member.data.files?.epochs.accepted ?? 0;
  const epoch = Math.max(...complete.map(accepted)) + 1;
  const handlingOf = (member: Member): DataHandling => {
    if (complete.includes(member)) return 'keep';
    const cannotWin = isComplete(member, facts) || complete.every((other) => losesElection(member, other));
    return cannotWin ? handlingAmong(member, complete, epoch) : 'clear';
  };
  const isRunning = (member: Member) =>
    member.state === 'running' &&
    member.isLooking &&
    !member.lacksElectionListener &&
    handlingOf(member) === 'keep' &&
    isReady(member) &&
    !hasUnappliedLog(member);
  const isCleared = (member: Member) => handlingOf(member) === 'clear';
  /** A start, a change of files and a transfer of the whole tree each delay the quorum. */
  const effort = (member: Member) =>
    [!isRunning(member), !isReady(member), isCleared(member)].filter(Boolean).length +
    outdatedListEffort(member);
  // The new epoch must be acceptable to every complete server.
  const [source] = complete.toSorted((a, b) => accepted(b) - accepted(a) || effort(a) - effort(b));
  assert(source !== undefined, 'a voter has every transaction');
  const voters = members
    .filter((member) => isVoter(member) && member !== source)
    .sort((a, b) => effort(a) - effort(b) || Number(complete.includes(b)) - Number(complete.includes(a)));
  const observers = members.filter((member) => isListed(member) && !isVoter(member));
  const ordered = [source, ...voters, ...observers];
  const first = firstVoters(ordered, facts, isRunning);
  const rest = ordered.filter((member) => !first.includes(member));
  const cut = first.every(isRunning) ? cutElectionLinks(voters.concat(source).filter(isRunning), facts) : [];
  if (cut.length > 0) return withoutRepair('blocked', facts, ...cut);
  // With weights, the servers that lack transactions can be the only quorum.
  if (!first.some((member) => complete.includes(member)))
    return withoutRepair('blocked', facts, messages.hierarchical);
  // If no further voter can be started, the server lists of the running voters are the only remaining cause.
  const restarted = first.every(isRunning) ? first.filter(hasUnknownList) : [];
  const staysRunning = (member: Member) =>
    isRunning(member) &&
    !restarted.includes(member) &&
    (first.includes(member) || member.role === 'observer' || complete.includes(member));
  const launch = (member: Member) =>
    staysRunning(member)
      ? adviceFor(member)
      : [...prepare(member, handlingOf(member)), ...act('start', [member])];
  return {
    kind: 'repair',
    reasons: startReasons(source, facts),
    actions: [
      ...members.flatMap((member) => (staysRunning(member) ? [] : stopIfNeeded(member, handlingOf(member)))),
      ...first.flatMap(launch),
      ...act('wait', first),
      ...rest.flatMap((member) => [...launch(member), ...act('wait', [member])]),
    ],
    loss: emptyMajorityLoss(facts),
    listDoubt: listDoubtOf(restarted, facts),
  };
}

export function recoverAll(facts: Facts): Repair {
  const { members, voters, recovery } = facts;
  assert(recovery !== null, 'a recovery has a preview');
  const listed = [...voters, ...members.filter(({ role }) => role === 'observer')];
  const first = smallestQuorum(listed, facts);
  const rest = listed.filter((member) => !first.includes(member));
  const each = (kind: 'transfer' | 'install' | 'import', some: readonly Member[]): readonly Action[] =>
    some.map((member) => ({ kind, member, recovery }));
  return {
    kind: 'repair',
    reasons: [messages.combine, ...recovery.plan.notes],
    actions: [
      ...members.flatMap((member) => stopIfNeeded(member, 'install')),
      { kind: 'recover', recovery },
      ...listed.flatMap((member) => [...prepare(member, 'install'), ...each('transfer', [member])]),
      ...each('install', listed),
      ...act('start', first),
      ...act('wait', first),
      ...startInTurn(rest),
      // An import can be denied, so every server is in service before it.
      ...each('import', first.slice(0, 1)),
    ],
    loss: recoveryLoss(recovery, facts),
    listDoubt: listDoubtOf([], facts),
  };
}
