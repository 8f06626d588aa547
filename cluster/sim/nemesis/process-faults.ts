/** Process and clock faults. */

import type { CrashPoint } from '../../api/faults.ts';
import { wallEpochMs } from '../clock.ts';
import type { SimMember } from '../member.ts';
import { type Field, happened, type Mend, pickRunning } from './field.ts';

const loopDeaths = 6;
const loopPauseMaxMs = 400;
const jumpMaxMs = 3_600_000;

export function crash(field: Field): Mend | null {
  const target = pickRunning(field);
  if (target === null) return null;
  happened(field, 'crash', target.name);
  kill(field, target);
  return () => target.start();
}

export function crashLoop(field: Field): Mend | null {
  const target = pickRunning(field);
  if (target === null) return null;
  happened(field, 'crashLoop', target.name);
  let over = false;
  const die = (left: number): void => {
    if (over) return;
    kill(field, target);
    if (left === 0) return;
    field.scheduler.after(field.random.below(loopPauseMaxMs), () => {
      if (over) return;
      target.start();
      field.scheduler.after(field.random.below(loopPauseMaxMs), () => die(left - 1));
    });
  };
  die(field.random.below(loopDeaths));
  return () => {
    over = true;
    target.start();
  };
}

export function powerCut(field: Field): Mend | null {
  const target = pickRunning(field);
  if (target === null) return null;
  happened(field, 'powerCut', target.name);
  cutPower(field, target);
  return () => target.start();
}

/** Cuts power during the next write. */
export function tornWrite(field: Field): Mend | null {
  const target = pickRunning(field);
  if (target === null) return null;
  let over = false;
  target.directory.disk.whenWriting(() => {
    if (!over && target.state === 'up') cutPower(field, target);
  });
  return () => {
    over = true;
    target.start();
  };
}

export function blackout(field: Field): Mend | null {
  happened(field, 'blackout', 'all');
  const { members } = field.ensemble;
  for (const member of members) cutPower(field, member);
  return () => {
    for (const member of members) member.start();
  };
}

export function pause(field: Field): Mend | null {
  const target = pickRunning(field);
  if (target === null) return null;
  happened(field, 'pause', target.name);
  target.pause();
  return () => target.resume();
}

export function clockJump(field: Field): Mend | null {
  const target = field.random.pick(field.ensemble.members);
  const byMs = field.random.below(2 * jumpMaxMs) - jumpMaxMs;
  happened(field, 'clockJump', `${target.name} by ${byMs} ms`);
  return target.trouble({ clock: { offsetMs: byMs, rate: 1, sinceMs: 0 } });
}

export function clockDrift(field: Field): Mend | null {
  const target = field.random.pick(field.ensemble.members);
  const rate = field.random.pick([0, 0.5, 0.99, 1.01, 2, 10]);
  happened(field, 'clockDrift', `${target.name} at ${rate}`);
  return target.trouble({ clock: { offsetMs: 0, rate, sinceMs: wallEpochMs + field.scheduler.nowMs } });
}

/** Crashes the process at a chosen point in the code. It restarts automatically. */
export function crashPoint(field: Field): Mend | null {
  const target = pickRunning(field);
  if (target === null) return null;
  const crashAt = field.random.pick<CrashPoint>([
    'beforeSave',
    'afterSave',
    'beforeApply',
    'afterApply',
    'duringSnapshot',
  ]);
  happened(field, 'crashPoint', `${target.name} ${crashAt}`);
  return target.trouble({ crashAt });
}

export function stalledApply(field: Field): Mend | null {
  const target = pickRunning(field);
  if (target === null) return null;
  happened(field, 'stalledApply', target.name);
  return target.trouble({ apply: { kind: 'stalled' } });
}

/** A disk that skips fsync loses its buffered writes. The member detects this from its on-disk mark. */
export function kill(field: Field, target: SimMember): void {
  if (target.state === 'up' && target.faults.disk.sync === 'lying') {
    field.counts.lostSync += 1;
    field.trace.say(`fault lostSync: ${target.name}`);
  }
  target.end('killed');
}

/**
 * A damaged member is killed instead. Losing its unsynced marks as well would make the loss of acknowledged
 * entries undetectable (wal/recovery.ts), which is outside the fault model.
 */
function cutPower(field: Field, target: SimMember): void {
  if (target.damaged) {
    kill(field, target);
    return;
  }
  const torn = target.end('withoutPower');
  field.trace.say(`${target.name} without power, ${torn} writes torn`);
  field.counts.tornWrite += torn;
}
