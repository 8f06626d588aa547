/** Detects faults that ended without a heal command, for example because an operator restarted the member. */

import { unreachable } from '#base/assert.ts';
import { isInEffect } from '#engine/fault-injection/effective-faults.ts';
import type { FaultContext } from './fault-context.ts';
import { activeFaultOf, type FaultEntry, metadataOf, type UndoStep } from './fault-entry.ts';
import { isMisconfigured } from './zookeeper/configuration-file.ts';
import { hasReadOnlyDatabase } from './zookeeper/read-only-database.ts';

type Dependencies = Pick<FaultContext, 'memberProcesses' | 'ensembleStore' | 'removedMembers'>;

/**
 * Whether an open fault has no effect and nothing to undo. A stuck fault qualifies once its member is
 * replaced.
 */
export function isFaultResolved(context: Dependencies, entry: FaultEntry): boolean {
  // The undo step of an edited configuration file or mode shows whether the error is still present.
  const hasNoEffect =
    metadataOf(entry).lifetime === 'one-time' ||
    entry.owed.some(({ kind }) => kind === 'configurationFile' || kind === 'permissions') ||
    entry.owed.some(({ kind }) => kind === 'correct') ||
    !isInEffect(activeFaultOf(entry), context.memberProcesses.ids);
  return (
    entry.record.state !== 'healed' &&
    hasNoEffect &&
    entry.owed.every((step) => isStepObsolete(context, { fault: entry.record.id, step }))
  );
}

function isStepObsolete(
  { memberProcesses, ensembleStore, removedMembers }: Dependencies,
  { fault, step }: { readonly fault: string; readonly step: UndoStep },
): boolean {
  if (step.kind === 'stopRemovedMember') return !removedMembers.isRunning(fault, step.member);
  const member = memberProcesses.get(step.member);
  if (member === null) return !['endLoad', 'clearLoad'].includes(step.kind);
  const isUp = member.state.kind === 'up';
  switch (step.kind) {
    case 'start':
      return isUp && member.launches !== step.launch;
    case 'resume':
      return member.launches !== step.launch || !member.isSuspended;
    case 'files':
      return isUp || ensembleStore.member(step.member)?.incarnation !== step.incarnation;
    case 'configurationFile':
      return isUp && !isMisconfigured(ensembleStore.path, { member, step });
    case 'permissions':
      return isUp && !hasReadOnlyDatabase(ensembleStore.path, step.member);
    // A replacement starts with the correct configuration.
    case 'correct':
      return isUp && memberProcesses.misconfigurationOf(step.member) === null;
    case 'takeOut':
    case 'endLoad':
    case 'clearLoad':
      return false;
    default:
      return unreachable(step);
  }
}
