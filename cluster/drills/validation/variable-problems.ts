/** Detects `$name` variables that are undefined where they are used. */

import { drillMessages } from '#i18n/messages/drill.en.ts';
import type { Drill } from '../drill-file.ts';
import { listScripts, type Path } from '../list-checks.ts';
import { builtInVariables, variablesIn } from '../variables.ts';
import { nearestFirst, type PathProblem } from './problem.ts';

export function variableProblems(drill: Drill): readonly PathProblem[] {
  const globals = [...Object.keys(drill.roles), ...builtInVariables];
  const {
    setup,
    preparation,
    operators,
    autopilot: _autopilot,
    tree: _tree,
    application: _application,
    ...rest
  } = drill;
  const prepared = preparation.flatMap((step) => ('as' in step && step.as !== undefined ? [step.as] : []));
  return [
    ...undefinedVariables(setup, { path: ['setup'], known: [] }),
    ...undefinedVariables(rest, { path: [], known: [...globals, ...prepared] }),
    ...listScripts(drill).flatMap(({ path, steps }) => {
      const known = path[0] === 'preparation' ? [...globals] : [...globals, ...prepared];
      return steps.flatMap((step, index) => {
        const problems = undefinedVariables(step, { path: [...path, index], known: [...known] });
        if ('as' in step && step.as !== undefined) known.push(step.as);
        return problems;
      });
    }),
    ...operators.wrong.flatMap(({ why }, index) =>
      undefinedVariables(why, { path: ['operators', 'wrong', index, 'why'], known: globals }),
    ),
  ];
}

function undefinedVariables(
  value: unknown,
  { path, known }: { readonly path: Path; readonly known: readonly string[] },
): readonly PathProblem[] {
  if (typeof value === 'string')
    return variablesIn(value)
      .filter((name) => !known.includes(name))
      .map((name) => ({
        path,
        reason: drillMessages.undefinedVariable({ variable: `$${name}` }),
        possible: nearestFirst(name, known).map((candidate) => `$${candidate}`),
      }));
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([name, item]) =>
    undefinedVariables(item, { path: [...path, Array.isArray(value) ? Number(name) : name], known }),
  );
}
