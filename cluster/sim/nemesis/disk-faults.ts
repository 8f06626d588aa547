/** Disk faults. Those that lose data are limited by `DamageBudget`. */

import { Violation } from '../../check/violation.ts';
import { noDiskFaults } from '../../fault/disk-faults.ts';
import type { SimMember } from '../member.ts';
import { type Field, happened, type Mend, pickRunning } from './field.ts';
import { kill } from './process-faults.ts';

/** Acknowledges appends without syncing them. Healing kills the process, which loses them. */
export function lostSync(field: Field): Mend | null {
  const target = pickWorkingDisk(field);
  if (target === null || !field.budget.allows(target)) return null;
  field.budget.damage(target);
  field.trace.say(`disk of ${target.name} lies`);
  const mend = target.trouble({ disk: { ...noDiskFaults, sync: 'lying' } });
  return () => {
    kill(field, target);
    mend();
    target.start();
  };
}

/** Healing restarts the member, because it reads most files only at startup. */
export function bitFlip(field: Field): Mend | null {
  const target = pickRunning(field);
  if (target === null || !field.budget.allows(target)) return null;
  field.budget.damage(target);
  const where = target.directory.disk.flipBit();
  if (where === null) {
    field.budget.spared(target);
    return null;
  }
  happened(field, 'bitFlip', `${target.name} ${where}`);
  return () => {
    kill(field, target);
    target.start();
  };
}

/** Deletes all files and checks that the member refuses to start. */
export function amnesia(field: Field): Mend | null {
  const target = pickRunning(field);
  if (target === null || !field.budget.allows(target)) return null;
  field.budget.damage(target);
  happened(field, 'amnesia', target.name);
  kill(field, target);
  target.directory.disk.removeAll();
  target.start();
  if (target.state !== 'refused')
    throw new Violation('empty is not new', `${target.name} started with an empty data directory`);
  return () => undefined;
}

export function slowDisk(field: Field): Mend | null {
  const target = pickWorkingDisk(field);
  if (target === null) return null;
  const syncDelayMs = field.random.pick([20, 100, 200, 1_000]);
  happened(field, 'slowDisk', `${target.name} by ${syncDelayMs} ms`);
  return target.trouble({ disk: { ...noDiskFaults, syncDelayMs } });
}

export function fullDisk(field: Field): Mend | null {
  const target = pickWorkingDisk(field);
  if (target === null) return null;
  const freeBytes = field.random.pick([0, 100, 2_000]);
  happened(field, 'fullDisk', `${target.name}, ${freeBytes} bytes free`);
  return target.trouble({ disk: { ...noDiskFaults, freeBytes } });
}

export function ioError(field: Field): Mend | null {
  const target = pickWorkingDisk(field);
  if (target === null) return null;
  happened(field, 'ioError', target.name);
  return target.trouble({ disk: { ...noDiskFaults, writes: 'failing' } });
}

/** Allows only one fault per disk at a time. */
function pickWorkingDisk(field: Field): SimMember | null {
  const target = pickRunning(field);
  return target?.hasGoodDisk === true ? target : null;
}
