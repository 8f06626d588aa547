/** Keeps a policy from doing something else to a member than the steps of the repair say. */
import type { AutopilotPolicy } from '../../../api/ensemble/autopilot.ts';
import { stepTodo } from '../../../api/findings/advice.ts';
import type { Advice, PolicyContext } from './policy.ts';

/** The actions that are also steps. A restart is not among them, because it also applies settings. */
const repairs: ReadonlySet<string> = new Set(['start', 'resume', 'replace']);

export function followSteps(
  advice: Advice,
  { steps }: PolicyContext,
  enabled: ReadonlySet<AutopilotPolicy>,
): Advice {
  if (advice.kind !== 'act' || advice.action.member === null) return advice;
  const { kind, member } = advice.action;
  const own = steps.filter((step) => step.member === member && step.kind !== 'repair');
  const [step] = own;
  if (step === undefined || own.some((other) => other.kind === kind)) return advice;
  if (kind === 'restart' && step.kind === 'resume')
    return { kind: 'act', action: { kind: 'resume', member }, why: step.why };
  if (!repairs.has(kind)) return advice;
  if (step.kind === 'replace' && enabled.has('replaceLost'))
    return { kind: 'act', action: { kind: 'replace', member }, why: step.why };
  return { kind: 'escalate', member, what: step.why, todo: stepTodo(step), page: 'member-down' };
}
