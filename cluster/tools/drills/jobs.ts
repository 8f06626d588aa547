/** What `npm run drills` does: a run for each scripted operator of each drill. */
import type { Drill } from '../../drill/drill-file.ts';

export const jobKinds = ['reference', 'wrong', 'autopilot'] as const;
export type JobKind = (typeof jobKinds)[number];

export interface Job {
  readonly kind: JobKind;
  readonly drill: Drill;
  /** As `drill run --operator` has it. */
  readonly operator: string;
}

/** First every reference, then every wrong way, then the autopilot. */
export function jobsOf(drills: readonly Drill[], kinds: readonly JobKind[]): readonly Job[] {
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
