/** Detects `$name` variables that are undefined where they are used. */

import { drillMessages } from '../../base/i18n/messages/drill.en.ts';
import type { Drill } from '../drill-file.ts';
import { everyScript, type Path } from '../every-check.ts';
import { liveNameList, namesIn } from '../names.ts';
import { nearestFirst, type PathProblem } from './problem.ts';

export function nameProblems(drill: Drill): readonly PathProblem[] {
  const everywhere = [...Object.keys(drill.cast), ...liveNameList];
  const { preparation, operators, autopilot: _twin, ...rest } = drill;
  const prepared = preparation.flatMap((step) => ('as' in step && step.as !== undefined ? [step.as] : []));
  return [
    ...unknownNames(rest, { path: [], known: [...everywhere, ...prepared] }),
    ...everyScript(drill).flatMap(({ path, steps }) => {
      const known = path[0] === 'preparation' ? [...everywhere] : [...everywhere, ...prepared];
      return steps.flatMap((step, at) => {
        const problems = unknownNames(step, { path: [...path, at], known: [...known] });
        if ('as' in step && step.as !== undefined) known.push(step.as);
        return problems;
      });
    }),
    ...operators.wrong.flatMap(({ why }, at) =>
      unknownNames(why, { path: ['operators', 'wrong', at, 'why'], known: everywhere }),
    ),
  ];
}

function unknownNames(
  value: unknown,
  { path, known }: { readonly path: Path; readonly known: readonly string[] },
): readonly PathProblem[] {
  if (typeof value === 'string')
    return namesIn(value)
      .filter((name) => !known.includes(name))
      .map((name) => ({
        path,
        reason: drillMessages.undefinedVariable({ variable: `$${name}` }),
        possible: nearestFirst(name, known).map((one) => `$${one}`),
      }));
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([name, item]) =>
    unknownNames(item, { path: [...path, Array.isArray(value) ? Number(name) : name], known }),
  );
}
