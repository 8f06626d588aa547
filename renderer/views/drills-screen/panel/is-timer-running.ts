/** Whether the drill timer is running. Declarations, diagnoses and hints are accepted only then. */
import type { DrillRunView } from '#api/drills/drills.ts';

export function isTimerRunning({ phase }: DrillRunView): boolean {
  return phase === 'running' || phase === 'holding';
}
