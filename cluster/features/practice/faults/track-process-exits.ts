/** Updates the active faults when member processes exit. */

import type { MemberProcesses } from '#control/supervisor/member-processes.ts';
import { faultsMessages } from '#i18n/messages/faults.en.ts';
import { type FaultEntry, metadataOf } from './fault-entry.ts';
import type { FaultHandle } from './fault-handle.ts';

export function trackProcessExits(memberProcesses: MemberProcesses, handles: readonly FaultHandle[]): void {
  for (const handle of handles) {
    for (const id of crashedMembers(memberProcesses, handle.entry)) {
      handle.log(faultsMessages.crashedDuringFault, id);
      const launch = memberProcesses.get(id)?.launches ?? 0;
      handle.update({ owed: [...handle.entry.owed, { kind: 'start', member: id, launch }] });
    }
    const restarted = restartedMembers(memberProcesses, handle.entry);
    if (restarted.length > 0) handle.markRepaired(restarted);
  }
}

/** Members that crashed during an ongoing fault; healing starts them. Link faults cannot cause a crash. */
function crashedMembers(memberProcesses: MemberProcesses, entry: FaultEntry): readonly number[] {
  const { lifetime, layer } = metadataOf(entry);
  if (lifetime === 'one-time' || layer === 'links') return [];
  const { members, injectedAtMs } = entry.record;
  return members.filter((id) => {
    const member = memberProcesses.get(id);
    const hasCrashed = member?.isDown === true && (member.crashedAtMs ?? 0) >= injectedAtMs;
    const hasStartStep = entry.owed.some((step) => step.kind === 'start' && step.member === id);
    return hasCrashed && !hasStartStep && !entry.mended.includes(id);
  });
}

/** Members whose process-scoped fault ended with a restart. */
function restartedMembers(memberProcesses: MemberProcesses, entry: FaultEntry): readonly number[] {
  if (metadataOf(entry).lifetime !== 'per-process') return [];
  return entry.struck
    .filter(
      ({ member, launch }) =>
        !entry.mended.includes(member) && memberProcesses.get(member)?.launches !== launch,
    )
    .map(({ member }) => member);
}
