/** Divides the time to recover by what the operator was doing. */
import type { DrillReport } from '#api/drills/drill-report.ts';
import { responseTimes } from '../scoring/response-times.ts';

export type RecoveryPhase = 'detection' | 'diagnosis' | 'beforeRepair' | 'repair' | 'afterRepair';

/** Null if the ensemble did not recover. */
export function longestPhase({
  moments,
  actions,
  unassisted,
  firstSymptomMs,
}: DrillReport): { readonly phase: RecoveryPhase; readonly durationMs: number } | null {
  const { alarmedMs, declaredMs, locatedMs, recoveredMs } = moments;
  if (recoveredMs === null) return null;
  // An unassisted operator is told to wait for the alert.
  let fromMs = Math.max(firstSymptomMs, unassisted ? (alarmedMs ?? 0) : 0);
  const actedAtMs = actions.map(({ atMs }) => atMs).filter((atMs) => atMs >= 0 && atMs <= recoveredMs);
  // A declaration or a diagnosis after the last action did not delay the recovery.
  const lastActionMs = actedAtMs.at(-1) ?? 0;
  const diagnosedMs = Math.min(locatedMs ?? 0, lastActionMs);
  const ends: readonly (readonly [RecoveryPhase, number])[] = [
    ['detection', Math.min(declaredMs ?? 0, lastActionMs)],
    ['diagnosis', diagnosedMs],
    ['beforeRepair', actedAtMs.find((atMs) => atMs >= diagnosedMs) ?? 0],
    ['repair', lastActionMs],
    ['afterRepair', recoveredMs],
  ];
  const phases = ends.map(([phase, endMs]) => {
    const durationMs = Math.max(0, endMs - fromMs);
    fromMs += durationMs;
    return { phase, durationMs };
  });
  const { phase, durationMs } = phases.reduce((longest, next) =>
    next.durationMs > longest.durationMs ? next : longest,
  );
  // The key figures also state these two times, and a debrief must not give them two values.
  const { detectMs, locateMs } = responseTimes(moments, firstSymptomMs);
  const statedMs: Partial<Record<RecoveryPhase, number | null>> = {
    detection: detectMs,
    diagnosis: locateMs,
  };
  return { phase, durationMs: statedMs[phase] ?? durationMs };
}
