/** Time to detect, diagnose and recover. */
import type { DrillMilestones } from '../../api/drills.ts';
import type { ScoreInput } from './score.ts';

/** Measured from the first client impact, or from the injection if there was none. */
export function responseTimes(
  moments: DrillMilestones,
): Pick<ScoreInput, 'recoverMs' | 'detectMs' | 'locateMs'> {
  const { breachedMs, declaredMs, locatedMs, recoveredMs } = moments;
  const since = (ms: number | null, from: number) => (ms === null ? null : Math.max(0, ms - from));
  return {
    recoverMs: since(recoveredMs, breachedMs ?? 0),
    detectMs: since(declaredMs, breachedMs ?? 0),
    locateMs: since(locatedMs, Math.max(declaredMs ?? 0, breachedMs ?? 0)),
  };
}
