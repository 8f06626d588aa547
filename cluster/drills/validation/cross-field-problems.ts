/** Validation beyond the schema: references to variables, commands and probes, and cross-field constraints. */

import { fault } from '#api/faults/faults.ts';
import type { DisplayText } from '#i18n/message.ts';
import { drillMessages } from '#i18n/messages/drill.en.ts';
import type { Drill } from '../drill-file.ts';
import type { MethodStep } from '../drill-steps.ts';
import { readExport } from '../drill-tree.ts';
import { durationMs } from '../duration.ts';
import { listChecks, listScripts, type Path } from '../list-checks.ts';
import { checkProblems } from './check-problems.ts';
import { commandProblems, targetProblems } from './command-problems.ts';
import { memberProblems } from './member-problems.ts';
import type { PathProblem } from './problem.ts';
import { variableProblems } from './variable-problems.ts';

export function crossFieldProblems(drill: Drill): readonly PathProblem[] {
  const names = Object.keys(drill.roles);
  return [
    ...roleProblems(drill),
    ...scriptProblems(drill),
    ...variableProblems(drill),
    ...memberProblems(drill),
    ...listChecks(drill).flatMap((check) => checkProblems(check, names)),
    ...[...drill.method, ...drill.decoys].flatMap((step, index) => {
      const decoyIndex = index - drill.method.length;
      const path = decoyIndex < 0 ? ['method', index] : ['decoys', decoyIndex];
      return 'command' in step
        ? commandProblems({ ...step, path, names })
        : [...targetProblems({ ...step, path, names }), ...faultFieldProblems(step, path)];
    }),
    ...(['setup', 'rollbacks'] as const).flatMap((field) =>
      drill[field].flatMap((step, index) => commandProblems({ ...step, path: [field, index], names })),
    ),
    ...listScripts(drill).flatMap(({ path, steps }) =>
      steps.flatMap((step, index) =>
        'command' in step
          ? commandProblems({ ...step, path: [...path, index], names, byOperator: path[0] !== 'preparation' })
          : [],
      ),
    ),
    ...timeProblems(drill),
    ...treeProblems(drill),
    ...guidanceProblems(drill),
    ...autopilotProblems(drill),
  ];
}

function roleProblems(drill: Drill): readonly PathProblem[] {
  const { ensemble } = drill;
  const roles = Object.values(drill.roles);
  const problems: PathProblem[] = [];
  if (roles.length > ensemble.size)
    problems.push({
      path: ['roles'],
      reason: drillMessages.castTooLarge({ count: roles.length, size: ensemble.size }),
    });
  if (roles.filter((role) => role === 'leader').length > 1)
    problems.push({ path: ['roles'], reason: drillMessages.multipleLeaders });
  const followers = roles.filter((role) => role === 'follower').length;
  if (roles.length <= ensemble.size && followers >= ensemble.size)
    problems.push({
      path: ['roles'],
      reason: drillMessages.tooManyFollowers({ count: followers, size: ensemble.size }),
    });
  return problems;
}

function scriptProblems({ operators, accepted }: Drill): readonly PathProblem[] {
  const duplicates = (['accepted', 'wrong'] as const).flatMap((kind) => {
    const names = operators[kind].map(({ name }) => name);
    return names.flatMap((name, index) =>
      names.indexOf(name) === index
        ? []
        : [{ path: ['operators', kind, index, 'name'], reason: drillMessages.duplicateScriptName({ name }) }],
    );
  });
  const unknownSolutions = operators.accepted.flatMap(({ solution = 0 }, index) =>
    solution <= accepted.length
      ? []
      : [
          {
            path: ['operators', 'accepted', index, 'solution'],
            reason: drillMessages.unknownSolution({ position: solution }),
          },
        ],
  );
  return [...duplicates, ...unknownSolutions];
}

/** The schema has not seen the values of `with`. Undefined variables are reported separately. */
function faultFieldProblems(
  step: Extract<MethodStep, { readonly fault: unknown }>,
  path: Path,
): readonly PathProblem[] {
  if (step.with === undefined) return [];
  const parsed = fault.safeParse(step.fault);
  return Object.entries(step.with)
    .filter(
      ([name]) =>
        name === 'kind' ||
        (parsed.success
          ? !(name in parsed.data)
          : parsed.error.issues.some((issue) => issue.path[0] === name)),
    )
    .map(([name, value]) => ({
      path: [...path, 'with', name],
      reason: drillMessages.invalidFaultField({ name, value: JSON.stringify(value) }),
    }));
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

function decisionProblems({ decision, evidence, roles, ensemble }: Drill): readonly PathProblem[] {
  if (decision === undefined) return [];
  const { answer, choices, evidence: position = 0 } = decision;
  const problem = (field: string, reason: DisplayText) => [{ path: ['decision', field], reason }];
  if (position > evidence.length) return problem('evidence', drillMessages.unknownEvidence({ position }));
  if (typeof answer === 'number')
    return answer > (choices?.length ?? 0)
      ? problem('answer', drillMessages.unknownChoice({ position: answer }))
      : [];
  if (choices !== undefined) return problem('choices', drillMessages.choicesWithMembers);
  const areRoles = answer.every((name) => name.startsWith('$') && Object.hasOwn(roles, name.slice(1)));
  return areRoles && new Set(answer).size === answer.length && answer.length < ensemble.size
    ? []
    : problem('answer', drillMessages.answerNeedsRoles);
}

function guidanceProblems(drill: Drill): readonly PathProblem[] {
  const { walkthrough } = drill;
  return [
    ...decisionProblems(drill),
    ...walkthrough.flatMap(({ on, until }, index) =>
      on === undefined && (until === 'copied' || until === 'emptied')
        ? [{ path: ['walkthrough', index, 'until'], reason: drillMessages.stepNeedsMember }]
        : [],
    ),
  ];
}

function autopilotProblems({ autopilot }: Drill): readonly PathProblem[] {
  if (autopilot === undefined || (autopilot.outcome === 'escalates') === autopilot.steps.length > 0)
    return [];
  return [{ path: ['autopilot', 'outcome'], reason: drillMessages.autopilotStepsMismatch }];
}

function treeProblems({ tree }: Drill): readonly PathProblem[] {
  return tree.flatMap((text, index) => {
    const read = readExport(text);
    return read.ok ? [] : [{ path: ['tree', index], reason: read.error }];
  });
}
