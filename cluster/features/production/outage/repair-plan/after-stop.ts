/** The situation that the next collection should find after a plan has stopped every server. */
import type { Repair } from './actions.ts';
import type { Member, RepairSituation } from './situation.ts';

/** The other kinds compare the earlier evidence with the tree in service, which the next plan replaces. */
const lastingKinds = ['served', 'unread'];

const stopped = (member: Member, hasNewList: boolean): Member => ({
  ...member,
  state: 'stopped',
  isKeptStopped: true,
  isLeader: false,
  isLooking: false,
  isSynchronizing: false,
  isStalled: false,
  isCopied: true,
  hasUnsavedTree: false,
  memoryZxid: null,
  processVoters: undefined,
  ...(hasNewList && { correctedList: null }),
  // A person may have corrected the files of a process that still has its old list.
  ...((hasNewList || (member.processVoters !== undefined && !member.correctedList)) && { otherVoters: null }),
});

/** It assumes the consent to the stop, which also covers the decisions that its text has named. */
export function afterStop({ loss, actions }: Repair, situation: RepairSituation): RepairSituation {
  const { members, earlier, confirmed, serverList } = situation;
  const { copies = [], discrepancies = [] } = earlier ?? {};
  return {
    ...situation,
    members: members.map((member) =>
      stopped(
        member,
        actions.some((it) => it.kind === 'writeServerList' && it.member === member),
      ),
    ),
    // The question about the list is asked by the plan with the stop.
    confirmed: [...confirmed, ...(loss?.covers ?? []), ...(serverList === null ? [] : [serverList.id])],
    earlier: { copies, discrepancies: discrepancies.filter(({ kind }) => lastingKinds.includes(kind)) },
  };
}
