/** Time to detect, diagnose and recover. */

import type { DrillMilestones } from '#api/drills/drills.ts';
import { earliest } from './milestones.ts';
import type { ScoreInput } from './score.ts';

/** The first alert or client impact, or the injection if there was neither. */
export function firstSymptomMs({ breachedMs, alarmedMs }: DrillMilestones): number {
  return earliest([breachedMs, alarmedMs]) ?? 0;
}

export function responseTimes(
  moments: DrillMilestones,
  startMs = firstSymptomMs(moments),
): Pick<ScoreInput, 'recoverMs' | 'detectMs' | 'locateMs'> {
  const { declaredMs, locatedMs, recoveredMs } = moments;
  const since = (ms: number | null, from: number) => (ms === null ? null : Math.max(0, ms - from));
  return {
    recoverMs: since(recoveredMs, startMs),
    detectMs: since(declaredMs, startMs),
    locateMs: since(locatedMs, Math.max(declaredMs ?? 0, startMs)),
  };
}
