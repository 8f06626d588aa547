/** Tells whether, and when, the autopilot will take a step that is offered to the operator. */

import type { NextStep } from '#api/recovery/next-step.ts';
import { repairMessages as messages } from '#i18n/messages/repair.en.ts';
import type { Action, Policy, PolicyContext } from './policy.ts';

/** This exceeds the longest delay of any policy. */
const horizonMs = 120_000;
const precisionMs = 50;

const actions: Partial<Record<NextStep['kind'], readonly [Action['kind'], typeof messages.willStart]>> = {
  start: ['start', messages.willStart],
  resume: ['resume', messages.willResume],
  restart: ['restart', messages.willRestart],
  replace: ['replace', messages.willReplace],
  finishChange: ['continue', messages.willReplace],
};

/**
 * The policies are pure functions, so they are asked what they will do later if nothing changes. The result is
 * undefined for a step without an action, and while the finding on which the policies decide is not raised yet.
 */
export function intentionOf(
  { kind, member, calls }: NextStep,
  context: PolicyContext,
  policies: readonly Policy[],
): NextStep['autopilot'] {
  if (calls.length === 0) return undefined;
  if (kind === 'recover' || kind === 'rebuild') return { atMs: null, text: messages.mustDecide };
  const [action, text] = actions[kind] ?? [];
  const actsAfter = (delayMs: number) =>
    policies
      .flatMap((policy) => policy({ ...context, nowMs: context.nowMs + delayMs }))
      .some(
        (advice) => advice.kind === 'act' && advice.action.kind === action && advice.action.member === member,
      );
  if (text === undefined || !actsAfter(horizonMs)) {
    const hasFinding = context.ensemble.health.reasons.some((it) => 'member' in it && it.member === member);
    const isInspecting = context.memberSteps.some((step) => step.kind === 'inspect');
    return text !== undefined && (!hasFinding || isInspecting)
      ? undefined
      : { atMs: null, text: messages.willNot };
  }
  let [tooEarlyMs, dueMs] = [0, actsAfter(0) ? 0 : horizonMs];
  while (dueMs - tooEarlyMs > precisionMs) {
    const middleMs = Math.round((tooEarlyMs + dueMs) / 2);
    if (actsAfter(middleMs)) dueMs = middleMs;
    else tooEarlyMs = middleMs;
  }
  return { atMs: context.nowMs + dueMs, text: text({ member }) };
}
