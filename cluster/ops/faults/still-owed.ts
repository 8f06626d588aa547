/** Whether a fault is over although nobody healed it: its time came, or somebody else saw to it. */
import { unreachable } from '../../base/assert.ts';
import { isFelt } from '../../fault/felt-faults.ts';
import { activeFaultOf, type FaultEntry, rowOf, type UndoStep } from './fault-entry.ts';
import type { FaultSite } from './fault-site.ts';

type FaultContext = Pick<FaultSite, 'memberProcesses' | 'ensembleStore' | 'zombies'>;

/** Nothing of it is felt, and nothing is left to be undone. One that was stuck may be over, too: its members were replaced. */
export function isOver(site: FaultContext, entry: FaultEntry): boolean {
  const isDone = rowOf(entry).lasts === 'deed' || !isFelt(activeFaultOf(entry), site.memberProcesses.ids);
  return (
    entry.record.state !== 'healed' &&
    isDone &&
    entry.owed.every((step) => isMoot(site, { fault: entry.record.id, step }))
  );
}

/** Whether something that was to be undone has been seen to by somebody else. */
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
