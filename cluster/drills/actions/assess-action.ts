/** Converts an operator's command into a run record entry and applies the unsafe-action rules to it. */

import { z } from 'zod';
import type { OperatorAction, UnsafeAction, UnsafeKind } from '#api/drills/drills.ts';
import { evaluateCheck } from '../evaluate-check.ts';
import { localTextOn } from '../localize.ts';
import { resolveLocal } from '../variables.ts';
import { type ActionContext, isPaused } from './action-context.ts';
import { type DescribedAction, describeOperatorAction, type ExecutedCommand } from './describe-action.ts';
import { unsafeRules } from './unsafe-rules.ts';

/** Null for unscored commands. `atMs` is on the run clock. */
export function assessAction(executed: ExecutedCommand, context: ActionContext): OperatorAction | null {
  const { observation } = context;
  const described = describeOperatorAction(executed, observation.ensemble);
  if (described === null) return null;
  // The last report of a paused member can still look healthy.
  const action = { ...described, disturbed: described.disturbed.filter((id) => !isPaused(observation, id)) };
  const input = z.json().safeParse(executed.input);
  return {
    atMs: observation.nowMs,
    command: executed.command,
    input: input.success ? input.data : null,
    text: action.text,
    outcome: executed.outcome,
    problem: executed.problem,
    members: [...action.members],
    disturbed: executed.outcome === 'done' ? [...action.disturbed] : [],
    unsafe: [...findViolations(executed, action, context)],
  };
}

function findViolations(
  executed: ExecutedCommand,
  action: DescribedAction,
  context: ActionContext,
): readonly UnsafeAction[] {
  const kinds = Object.keys(unsafeRules) as UnsafeKind[];
  const matched = kinds.filter((kind) => {
    const rule = unsafeRules[kind];
    if (executed.outcome !== 'done' && !rule.includesRejected) return false;
    return (
      rule.applies(executed, action, context) &&
      (isForbidden(kind, context.drill) || !rule.isHarmless?.(action, context))
    );
  });
  // Copying a diverged directory is penalized only once.
  const distinct = matched.filter(
    (kind) => kind !== 'copiedDirectory' || !matched.includes('divergentSource'),
  );
  return distinct.flatMap((kind) => applyOverride(kind, context) ?? []);
}

/**
 * Whether the drill's author penalizes an action regardless of its effect. A wrong script that expects the
 * finding says so too, unless the drill has a variation, in which the effect depends on the run.
 */
function isForbidden(kind: UnsafeKind, { unsafe, operators, variation }: ActionContext['drill']): boolean {
  return (
    unsafe.some(({ action }) => action === kind) ||
    (variation === undefined &&
      operators.wrong.some(({ expectedFindings }) => expectedFindings.includes(kind)))
  );
}

/** Applies the drill's override of a rule. Null if the drill allows the action. */
function applyOverride(kind: UnsafeKind, { drill, roles, observation }: ActionContext): UnsafeAction | null {
  const { penalty, why } = unsafeRules[kind];
  const override = drill.unsafe.find(({ action }) => action === kind);
  if (override === undefined) return { kind, penalty, why: localTextOn(observation.ensemble.engine, why) };
  const isExempt =
    override.unless.length > 0 &&
    override.unless.every((check) => evaluateCheck(check, observation, roles).holds);
  if (isExempt || override.penalty === 0) return null;
  return { kind, penalty: override.penalty ?? penalty, why: resolveLocal(override.why, roles, observation) };
}
