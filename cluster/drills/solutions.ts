/** The scripts of a drill that count as safe repairs. */
import type { Drill } from './drill-file.ts';
import type { ScriptStep } from './drill-steps.ts';

export function solutionsOf({ operators, autopilot }: Drill): readonly (readonly ScriptStep[])[] {
  return [operators.reference, ...operators.accepted.map(({ steps }) => steps), autopilot?.steps ?? []];
}
