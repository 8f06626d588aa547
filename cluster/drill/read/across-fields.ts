/** Validation beyond the schema: references to variables, commands and probes, and cross-field constraints. */

import { drillMessages } from '../../base/i18n/messages/drill.en.ts';
import type { Drill } from '../drill-file.ts';
import { durationMs } from '../duration.ts';
import { everyCheck, everyScript } from '../every-check.ts';
import { checkProblems } from './check-problems.ts';
import { commandProblems, targetProblems } from './command-problems.ts';
import { memberProblems } from './member-problems.ts';
import { nameProblems } from './name-problems.ts';
import type { PathProblem } from './problem.ts';

export function acrossFields(drill: Drill): readonly PathProblem[] {
  const names = Object.keys(drill.cast);
  return [
    ...castProblems(drill),
    ...nameProblems(drill),
    ...memberProblems(drill),
    ...everyCheck(drill).flatMap((placed) => checkProblems(placed, names)),
    ...[...drill.method, ...drill.decoys].flatMap((step, at) => {
      const own = at - drill.method.length;
      const path = own < 0 ? ['method', at] : ['decoys', own];
      return 'command' in step
        ? commandProblems({ ...step, path, names })
        : targetProblems({ ...step, path, names });
    }),
    ...drill.rollbacks.flatMap((step, at) => commandProblems({ ...step, path: ['rollbacks', at], names })),
    ...everyScript(drill).flatMap(({ path, steps }) =>
      steps.flatMap((step, at) =>
        'command' in step
          ? commandProblems({ ...step, path: [...path, at], names, byOperator: path[0] !== 'preparation' })
          : [],
      ),
    ),
    ...timeProblems(drill),
    ...twinProblems(drill),
  ];
}

function castProblems({ cast, ensemble, operators }: Drill): readonly PathProblem[] {
  const roles = Object.values(cast);
  const problems: PathProblem[] = [];
  if (roles.length > ensemble.size)
    problems.push({
      path: ['cast'],
      reason: drillMessages.castTooLarge({ count: roles.length, size: ensemble.size }),
    });
  if (roles.filter((role) => role === 'leader').length > 1)
    problems.push({ path: ['cast'], reason: drillMessages.multipleLeaders });
  const followers = roles.filter((role) => role === 'follower').length;
  if (roles.length <= ensemble.size && followers >= ensemble.size)
    problems.push({
      path: ['cast'],
      reason: drillMessages.tooManyFollowers({ count: followers, size: ensemble.size }),
    });
  const names = operators.wrong.map(({ name }) => name);
  names.forEach((name, at) => {
    if (names.indexOf(name) !== at)
      problems.push({
        path: ['operators', 'wrong', at, 'name'],
        reason: drillMessages.duplicateScriptName({ name }),
      });
  });
  return problems;
}

function timeProblems({ hold, limit, par }: Drill): readonly PathProblem[] {
  const limitMs = durationMs(limit);
  if (durationMs(par.recover) + durationMs(hold) <= limitMs) return [];
  return [
    {
      path: ['limit'],
      reason: drillMessages.limitTooShort({ limit, par: par.recover, hold }),
    },
  ];
}

function twinProblems({ mode, autopilot }: Drill): readonly PathProblem[] {
  if (autopilot !== undefined) {
    const isRight = (autopilot.outcome === 'asks') === autopilot.steps.length > 0;
    const reason = drillMessages.autopilotStepsMismatch;
    return isRight ? [] : [{ path: ['autopilot', 'outcome'], reason }];
  }
  if (mode === 'active') return [];
  const reason = drillMessages.autopilotRequired;
  return [{ path: ['autopilot'], reason }];
}
