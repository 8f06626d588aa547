/**
 * Problems that the autopilot escalates: those that need a manual repair, a decision about data loss, or
 * quorum recovery.
 */

import type { AutopilotPolicy } from '#api/ensemble/autopilot.ts';
import { findingTodo, stepTodo } from '#api/findings/advice.ts';
import { findingText, isEnsembleServing, runbookPageOf } from '#api/findings/findings.ts';
import type { Finding } from '#api/findings/health.ts';
import type { NextStep } from '#api/recovery/next-step.ts';
import type { PageName } from '#api/runbook/runbook.ts';
import { asSentence } from '#i18n/message.ts';
import { isHandled } from './policies/repairs.ts';
import type { Escalation, PolicyContext } from './policy.ts';

/** How long a finding must persist before it is escalated. Unlisted kinds are never escalated. */
const escalationDelayMs: Partial<Record<Finding['kind'], number>> = {
  diskError: 0,
  clockSkew: 5_000,
  removedMemberRunning: 5_000,
  voterUnknown: 10_000,
  changeUnfinished: 40_000,
  electionStorm: 15_000,
  partitioned: 20_000,
  linkCut: 20_000,
  linkDown: 20_000,
  overload: 20_000,
  sessionsExpiring: 10_000,
  znodesDeleted: 0,
  noLeader: 30_000,
  noQuorum: 30_000,
  slowDisk: 30_000,
  starved: 60_000,
  linkSlow: 60_000,
  linkLossy: 60_000,
  memberDown: 30_000,
  crashLoop: 30_000,
  memberPaused: 30_000,
  memberUnresponsive: 60_000,
  applyStalled: 60_000,
  memberNotServing: 30_000,
  memberLost: 30_000,
  directoryRefused: 30_000,
  memberFenced: 30_000,
  diverged: 5_000,
};

export function findEscalations(
  context: PolicyContext,
  enabled: ReadonlySet<AutopilotPolicy>,
): readonly Escalation[] {
  const quorum = quorumEscalation(context);
  const overdue = context.ensemble.health.reasons.filter(
    (finding) =>
      needsOperator(finding, context, enabled) &&
      context.nowMs - finding.sinceMs >= (escalationDelayMs[finding.kind] ?? 0),
  );
  const causes = overdue.filter(({ kind }) => !symptoms.has(kind));
  // Report symptoms only if no root cause is known.
  const reported = quorum === null && causes.length === 0 ? overdue : causes;
  return [
    ...(quorum === null ? [] : [quorum]),
    ...reported.map((finding) => escalationFor(finding, context)),
  ];
}

const symptoms: ReadonlySet<Finding['kind']> = new Set(['noQuorum', 'noLeader', 'sessionsExpiring']);

function needsOperator(
  finding: Finding,
  context: PolicyContext,
  enabled: ReadonlySet<AutopilotPolicy>,
): boolean {
  if (escalationDelayMs[finding.kind] === undefined) return false;
  // A stopped member was stopped deliberately.
  if (finding.kind === 'memberDown' && finding.state !== 'crashed') return false;
  return !isHandled(finding, context, enabled);
}

function escalationFor(finding: Finding, { ensemble, steps }: PolicyContext): Escalation {
  const text = findingText(finding, ensemble.engine);
  return {
    member: 'member' in finding ? finding.member : null,
    what: asSentence(text),
    todo: findingTodo(finding, ensemble, steps[0] ?? null),
    page: runbookPageOf(finding, ensemble.engine),
    finding,
  };
}

/** The steps that the autopilot never takes, with their runbook pages. */
const operatorSteps: Partial<Record<NextStep['kind'], PageName>> = {
  campaign: 'no-leader',
  recover: 'lost-majority',
  rebuild: 'older-backup',
  reset: 'older-backup',
  obstacle: 'no-quorum',
};

/** Returns an escalation if quorum cannot be restored without the operator. */
function quorumEscalation({ ensemble, steps: [step] }: PolicyContext): Escalation | null {
  if (isEnsembleServing(ensemble) || step === undefined) return null;
  // A stopped member was stopped deliberately, so the autopilot does not start it.
  const isStopped = ensemble.members.some(
    ({ id, process }) => id === step.member && process.kind === 'stopped',
  );
  const page = step.kind === 'start' && isStopped ? 'no-quorum' : operatorSteps[step.kind];
  if (page === undefined) return null;
  return { member: step.kind === 'recover' ? null : step.member, what: step.why, todo: stepTodo(step), page };
}
