/** Lists all checks and scripts of a drill with their paths in the file. */
import type { Drill } from './drill-file.ts';
import type { Check } from './drill-steps.ts';

/** Field names and list indexes from the document root. */
export type Path = readonly (string | number)[];

export interface CheckAtPath {
  readonly path: Path;
  readonly check: Check;
}

export interface ScriptAtPath {
  readonly path: Path;
  readonly steps: Drill['preparation'] | Drill['operators']['reference'];
}

export function listChecks(drill: Drill): readonly CheckAtPath[] {
  const { steadyState, success, abort, unsafe } = drill;
  return [
    ...withPaths(['steadyState'], steadyState),
    ...withPaths(['success'], success),
    ...withPaths(['abort'], abort),
    ...withPaths(['alertClears'], drill.alertClears ?? []),
    ...drill.followUps.map(({ unless }, index) => ({ path: ['followUps', index, 'unless'], check: unless })),
    ...drill.evidence.flatMap((item, index) =>
      'check' in item ? [{ path: ['evidence', index, 'check'], check: item.check }] : [],
    ),
    ...drill.walkthrough.flatMap(({ until }, index) =>
      typeof until === 'object' && 'probe' in until
        ? [{ path: ['walkthrough', index, 'until'], check: until }]
        : [],
    ),
    ...unsafe.flatMap(({ unless }, index) => withPaths(['unsafe', index, 'unless'], unless)),
    ...listScripts(drill).flatMap(({ path, steps }) =>
      steps.flatMap((step, index) =>
        'wait' in step ? [{ path: [...path, index, 'wait'], check: step.wait }] : [],
      ),
    ),
  ];
}

/** The preparation and all scripted operators. */
export function listScripts({ preparation, operators, autopilot }: Drill): readonly ScriptAtPath[] {
  return [
    { path: ['preparation'], steps: preparation },
    { path: ['operators', 'reference'], steps: operators.reference },
    ...(['accepted', 'wrong'] as const).flatMap((kind) =>
      operators[kind].map(({ steps }, index) => ({ path: ['operators', kind, index, 'steps'], steps })),
    ),
    ...(autopilot === undefined ? [] : [{ path: ['autopilot', 'steps'], steps: autopilot.steps }]),
  ];
}

function withPaths(path: Path, checks: readonly Check[]): readonly CheckAtPath[] {
  return checks.map((check, index) => ({ path: [...path, index], check }));
}
