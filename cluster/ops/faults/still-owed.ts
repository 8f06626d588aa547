/** Detects faults that ended without a heal command, for example because an operator restarted the member. */
import { unreachable } from '../../base/assert.ts';
import { isFelt } from '../../fault/felt-faults.ts';
import { activeFaultOf, type FaultEntry, rowOf, type UndoStep } from './fault-entry.ts';
import type { FaultSite } from './fault-site.ts';

type FaultContext = Pick<FaultSite, 'memberProcesses' | 'ensembleStore' | 'zombies'>;

/**
 * Whether an open fault has no effect and nothing to undo. A stuck fault qualifies once its member is
 * replaced.
 */
export function isOver(site: FaultContext, entry: FaultEntry): boolean {
  const isDone = rowOf(entry).lasts === 'deed' || !isFelt(activeFaultOf(entry), site.memberProcesses.ids);
  return (
    entry.record.state !== 'healed' &&
    isDone &&
    entry.owed.every((step) => isMoot(site, { fault: entry.record.id, step }))
  );
}

function isMoot(
  { memberProcesses, ensembleStore, zombies }: FaultContext,
  { fault, step }: { readonly fault: string; readonly step: UndoStep },
): boolean {
  if (step.kind === 'endZombie') return !zombies.isWalking(fault, step.member);
  const member = memberProcesses.get(step.member);
  if (member === null) return !['endLoad', 'clearLoad'].includes(step.kind);
  const isUp = member.state.kind === 'up';
  switch (step.kind) {
    case 'start':
      return isUp && member.launches !== step.launch;
    case 'resume':
      return member.launches !== step.launch || !member.isStill;
    case 'files':
      return isUp || ensembleStore.member(step.member)?.incarnation !== step.incarnation;
    case 'correct':
    case 'takeOut':
    case 'endLoad':
    case 'clearLoad':
      return false;
    default:
      return unreachable(step);
  }
}
