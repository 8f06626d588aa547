/** Disk faults. Those that lose data are limited by `DamageBudget`. */

import { noDiskFaults } from '#api/faults/definition/member-faults.ts';
import { Violation } from '#features/shared/checkers/violation.ts';
import type { SimMember } from '../member.ts';
import { type FaultContext, type Heal, pickRunning, recordFault } from './context.ts';
import { kill } from './process-faults.ts';

/** Acknowledges appends without syncing them. Healing kills the process, which loses them. */
export function lostSync(context: FaultContext): Heal | null {
  const target = pickWorkingDisk(context);
  if (target === null || !context.budget.allows(target)) return null;
  context.budget.markDamaged(target);
  context.trace.log(`disk of ${target.name} lies`);
  const heal = target.injectFault({ disk: { ...noDiskFaults, sync: 'lying' } });
  return () => {
    kill(context, target);
    heal();
    target.start();
  };
}

/** Healing restarts the member, because it reads most files only at startup. */
export function bitFlip(context: FaultContext): Heal | null {
  const target = pickRunning(context);
  if (target === null || !context.budget.allows(target)) return null;
  context.budget.markDamaged(target);
  const where = target.directory.disk.flipBit();
  if (where === null) {
    context.budget.markIntact(target);
    return null;
  }
  recordFault(context, 'bitFlip', `${target.name} ${where}`);
  return () => {
    kill(context, target);
    target.start();
  };
}

/** Deletes all files and checks that the member refuses to start. */
export function amnesia(context: FaultContext): Heal | null {
  const target = pickRunning(context);
  if (target === null || !context.budget.allows(target)) return null;
  context.budget.markDamaged(target);
  recordFault(context, 'amnesia', target.name);
  kill(context, target);
  target.directory.disk.removeAll();
  target.start();
  if (target.state !== 'refused')
    throw new Violation('empty is not new', `${target.name} started with an empty data directory`);
  return () => undefined;
}

export function slowDisk(context: FaultContext): Heal | null {
  const target = pickWorkingDisk(context);
  if (target === null) return null;
  const syncDelayMs = context.random.pick([20, 100, 200, 1_000]);
  recordFault(context, 'slowDisk', `${target.name} by ${syncDelayMs} ms`);
  return target.injectFault({ disk: { ...noDiskFaults, syncDelayMs } });
}

export function fullDisk(context: FaultContext): Heal | null {
  const target = pickWorkingDisk(context);
  if (target === null) return null;
  const freeBytes = context.random.pick([0, 100, 2_000]);
  recordFault(context, 'fullDisk', `${target.name}, ${freeBytes} bytes free`);
  return target.injectFault({ disk: { ...noDiskFaults, freeBytes } });
}

export function ioError(context: FaultContext): Heal | null {
  const target = pickWorkingDisk(context);
  if (target === null) return null;
  recordFault(context, 'ioError', target.name);
  return target.injectFault({ disk: { ...noDiskFaults, writes: 'failing' } });
}

/** Allows only one fault per disk at a time. */
function pickWorkingDisk(context: FaultContext): SimMember | null {
  const target = pickRunning(context);
  return target?.hasHealthyDisk === true ? target : null;
}
