/** Updates the active faults when member processes exit. */

import { faultsMessages } from '../../base/i18n/messages/faults.en.ts';
import type { MemberProcesses } from '../../supervisor/member-processes.ts';
import { type FaultEntry, rowOf } from './fault-entry.ts';
import type { FaultInHand } from './fault-in-hand.ts';

export function followProcesses(memberProcesses: MemberProcesses, hands: readonly FaultInHand[]): void {
  for (const hand of hands) {
    for (const id of felled(memberProcesses, hand.entry)) {
      hand.did(faultsMessages.crashedDuringFault, id);
      const launch = memberProcesses.get(id)?.launches ?? 0;
      hand.update({ owed: [...hand.entry.owed, { kind: 'start', member: id, launch }] });
    }
    const gone = outlived(memberProcesses, hand.entry);
    if (gone.length > 0) hand.mend(gone);
  }
}

/** Members that crashed during an ongoing fault; healing starts them. Link faults cannot cause a crash. */
function felled(memberProcesses: MemberProcesses, entry: FaultEntry): readonly number[] {
  const { lasts, layer } = rowOf(entry);
  if (lasts === 'deed' || layer === 'links') return [];
  const { members, injectedAtMs } = entry.record;
  return members.filter((id) => {
    const member = memberProcesses.get(id);
    const fell = member?.isDown === true && (member.fellAtMs ?? 0) >= injectedAtMs;
    const isOwed = entry.owed.some((step) => step.kind === 'start' && step.member === id);
    return fell && !isOwed && !entry.mended.includes(id);
  });
}

/** Members whose process-scoped fault ended with a restart. */
function outlived(memberProcesses: MemberProcesses, entry: FaultEntry): readonly number[] {
  if (rowOf(entry).lasts !== 'process') return [];
  return entry.struck
    .filter(
      ({ member, launch }) =>
        !entry.mended.includes(member) && memberProcesses.get(member)?.launches !== launch,
    )
    .map(({ member }) => member);
}
