/** The jobs of `npm run drills`: one run per drill and scripted operator. */
import type { Drill } from '../../drill/drill-file.ts';

export const jobKinds = ['reference', 'wrong', 'autopilot'] as const;
export type JobKind = (typeof jobKinds)[number];

export interface Job {
  readonly kind: JobKind;
  readonly drill: Drill;
  /** A value for `drill run --operator`. */
  readonly operator: string;
}

/** Returns the jobs grouped in the order of `kinds`. */
export function createDrillJobs(drills: readonly Drill[], kinds: readonly JobKind[]): readonly Job[] {
  return kinds.flatMap((kind) =>
    drills.flatMap((drill) => operatorsOf(drill, kind).map((operator) => ({ kind, drill, operator }))),
  );
}

function operatorsOf({ operators, autopilot }: Drill, kind: JobKind): readonly string[] {
  switch (kind) {
    case 'reference':
      return ['reference'];
    case 'wrong':
      return operators.wrong.map(({ name }) => `wrong:${name}`);
    case 'autopilot':
      return autopilot === undefined ? [] : ['reference'];
  }
}
