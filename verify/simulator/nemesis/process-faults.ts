/** Process and clock faults. */

import type { CrashPoint } from '#api/faults/definition/settings.ts';
import { wallEpochMs } from '../clock.ts';
import type { SimMember } from '../member.ts';
import { type FaultContext, type Heal, pickRunning, recordFault } from './context.ts';

const loopCrashesMax = 6;
const loopPauseMaxMs = 400;
const jumpMaxMs = 3_600_000;

export function crash(context: FaultContext): Heal | null {
  const target = pickRunning(context);
  if (target === null) return null;
  recordFault(context, 'crash', target.name);
  kill(context, target);
  return () => target.start();
}

export function crashLoop(context: FaultContext): Heal | null {
  const target = pickRunning(context);
  if (target === null) return null;
  recordFault(context, 'crashLoop', target.name);
  let healed = false;
  const crashAndRestart = (remaining: number): void => {
    if (healed) return;
    kill(context, target);
    if (remaining === 0) return;
    context.scheduler.after(context.random.below(loopPauseMaxMs), () => {
      if (healed) return;
      target.start();
      context.scheduler.after(context.random.below(loopPauseMaxMs), () => crashAndRestart(remaining - 1));
    });
  };
  crashAndRestart(context.random.below(loopCrashesMax));
  return () => {
    healed = true;
    target.start();
  };
}

export function powerCut(context: FaultContext): Heal | null {
  const target = pickRunning(context);
  if (target === null) return null;
  recordFault(context, 'powerCut', target.name);
  cutPower(context, target);
  return () => target.start();
}

/** Cuts power during the next write. */
export function tornWrite(context: FaultContext): Heal | null {
  const target = pickRunning(context);
  if (target === null) return null;
  let healed = false;
  target.directory.disk.onNextWrite(() => {
    if (!healed && target.state === 'up') cutPower(context, target);
  });
  return () => {
    healed = true;
    target.start();
  };
}

export function blackout(context: FaultContext): Heal | null {
  recordFault(context, 'blackout', 'all');
  const { members } = context.ensemble;
  for (const member of members) cutPower(context, member);
  return () => {
    for (const member of members) member.start();
  };
}

export function pause(context: FaultContext): Heal | null {
  const target = pickRunning(context);
  if (target === null) return null;
  recordFault(context, 'pause', target.name);
  target.pause();
  return () => target.resume();
}

/** Affects one member or all. With the longest tick, the gap stays within the 500 ms that a lease allows for. */
export function lateTicks(context: FaultContext): Heal | null {
  const { random, ensemble } = context;
  const targets = random.chance(0.5) ? ensemble.members : [random.pick(ensemble.members)];
  const lateMs = random.pick([20, 50, 100, 200, 450]);
  recordFault(context, 'lateTicks', `${targets.map(({ name }) => name).join(', ')} by ${lateMs} ms`);
  for (const target of targets) target.delayTicks(lateMs);
  return () => {
    for (const target of targets) target.delayTicks(0);
  };
}

export function clockJump(context: FaultContext): Heal | null {
  const target = context.random.pick(context.ensemble.members);
  const offsetMs = context.random.below(2 * jumpMaxMs) - jumpMaxMs;
  recordFault(context, 'clockJump', `${target.name} by ${offsetMs} ms`);
  return target.injectFault({ clock: { offsetMs, rate: 1, sinceMs: 0 } });
}

export function clockDrift(context: FaultContext): Heal | null {
  const target = context.random.pick(context.ensemble.members);
  const rate = context.random.pick([0, 0.5, 0.99, 1.01, 2, 10]);
  recordFault(context, 'clockDrift', `${target.name} at ${rate}`);
  return target.injectFault({ clock: { offsetMs: 0, rate, sinceMs: wallEpochMs + context.scheduler.nowMs } });
}

/** Crashes the process at a chosen point in the code. It restarts automatically. */
export function crashPoint(context: FaultContext): Heal | null {
  const target = pickRunning(context);
  if (target === null) return null;
  const crashAt = context.random.pick<CrashPoint>([
    'beforeSave',
    'afterSave',
    'beforeApply',
    'afterApply',
    'duringSnapshot',
  ]);
  recordFault(context, 'crashPoint', `${target.name} ${crashAt}`);
  return target.injectFault({ crashAt });
}

export function stalledApply(context: FaultContext): Heal | null {
  const target = pickRunning(context);
  if (target === null) return null;
  recordFault(context, 'stalledApply', target.name);
  return target.injectFault({ apply: { kind: 'stalled' } });
}

/** A disk that skips fsync loses its buffered writes. The member detects this from its on-disk mark. */
export function kill(context: FaultContext, target: SimMember): void {
  if (target.state === 'up' && target.faults.disk.sync === 'lying') {
    context.counts.lostSync += 1;
    context.trace.log(`fault lostSync: ${target.name}`);
  }
  target.end('killed');
}

/**
 * A damaged member is killed instead. Losing its unsynced marks as well would make the loss of acknowledged
 * entries undetectable (wal/recovery.ts), which is outside the fault model.
 */
function cutPower(context: FaultContext, target: SimMember): void {
  if (target.damaged) {
    kill(context, target);
    return;
  }
  const torn = target.end('withoutPower');
  context.trace.log(`${target.name} without power, ${torn} writes torn`);
  context.counts.tornWrite += torn;
}
