/** Lists all checks and scripts of a drill with their paths in the file. */
import type { Drill } from './drill-file.ts';
import type { Check } from './drill-steps.ts';

/** Field names and list indexes from the document root. */
export type Path = readonly (string | number)[];

export interface PlacedCheck {
  readonly path: Path;
  readonly check: Check;
}

export interface PlacedScript {
  readonly path: Path;
  readonly steps: Drill['preparation'] | Drill['operators']['reference'];
}

export function everyCheck(drill: Drill): readonly PlacedCheck[] {
  const { steadyState, success, abort, unsafe } = drill;
  return [
    ...placed(['steadyState'], steadyState),
    ...placed(['success'], success),
    ...placed(['abort'], abort),
    ...unsafe.flatMap(({ unless }, at) => placed(['unsafe', at, 'unless'], unless)),
    ...everyScript(drill).flatMap(({ path, steps }) =>
      steps.flatMap((step, at) =>
        'wait' in step ? [{ path: [...path, at, 'wait'], check: step.wait }] : [],
      ),
    ),
  ];
}

/** The preparation and all scripted operators. */
export function everyScript({ preparation, operators, autopilot }: Drill): readonly PlacedScript[] {
  return [
    { path: ['preparation'], steps: preparation },
    { path: ['operators', 'reference'], steps: operators.reference },
    ...operators.wrong.map(({ steps }, at) => ({ path: ['operators', 'wrong', at, 'steps'], steps })),
    ...(autopilot === undefined ? [] : [{ path: ['autopilot', 'steps'], steps: autopilot.steps }]),
  ];
}

function placed(path: Path, checks: readonly Check[]): readonly PlacedCheck[] {
  return checks.map((check, at) => ({ path: [...path, at], check }));
}
