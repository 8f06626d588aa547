/**
 * Autopilot policies that replace members with unusable data directories. Replacement requires a quorum of
 * the other voters. A member is never started with an empty directory under its old identity.
 */
import type { EnsembleChange } from '../../../../api/ensemble/changes.ts';
import { findingText, isDirectoryMisconfigured, runbookPageOf } from '../../../../api/findings/findings.ts';
import type { Finding } from '../../../../api/findings/health.ts';
import { autopilotMessages } from '../../../../i18n/messages/autopilot.en.ts';
import {
  type ActionRecord,
  type Advice,
  findingsOfKind,
  hasQuorumWithout,
  type Policy,
  type PolicyContext,
  pastActions,
} from '../policy.ts';

/** Grace period in which an operator can restore the directory. */
const lostMinMs = 10_000;
const divergedMinMs = 3_000;
const attemptsMax = 3;
const retryMs = 10_000;

export const replaceLost: Policy = (context) => [
  ...resumeAdvice(context),
  ...findingsOfKind(context, ['directoryRefused', 'memberLost'])
    .filter((finding) => finding.kind === 'memberLost' || !isDirectoryMisconfigured(finding))
    .flatMap((finding) => replaceAdvice(context, finding, lostMinMs)),
];

/** Requires a majority with matching digests to identify the diverged member. May replace the leader. */
export const replaceDiverged: Policy = (context) => [
  ...resumeAdvice(context),
  ...findingsOfKind(context, ['memberFenced', 'diverged'])
    .filter((finding) => finding.kind === 'memberFenced' || finding.majority.length > 0)
    .flatMap((finding) => replaceAdvice(context, finding, divergedMinMs)),
];

/**
 * Resumes a replacement that the autopilot started, possibly under an earlier supervisor. This cannot rely on
 * findings, because the member may already have been removed. Operator changes are not resumed.
 */
function resumeAdvice(context: PolicyContext): readonly Advice[] {
  const { nowMs, ensemble } = context;
  const { change, leader } = ensemble;
  if (change === null || leader === null || change.by !== 'autopilot' || !isUnfinished(change)) return [];
  const { member, error } = change;
  const attempts = attemptsFor(member, context);
  if (attempts.length >= attemptsMax || nowMs - (attempts.at(-1)?.atMs ?? 0) < retryMs) return [];
  const reason = error?.what ?? autopilotMessages.replacementInterrupted;
  return [{ kind: 'act', action: { kind: 'continue', member }, why: reason }];
}

function isUnfinished(change: EnsembleChange | null): boolean {
  return change?.state === 'failed' || change?.state === 'interrupted';
}

function attemptsFor(member: number, context: PolicyContext): readonly ActionRecord[] {
  return [
    ...pastActions(context, { kind: 'replace', member }),
    ...pastActions(context, { kind: 'continue', member }),
  ];
}

function replaceAdvice(
  context: PolicyContext,
  finding: Extract<Finding, { readonly member: number }>,
  graceMs: number,
): readonly Advice[] {
  const { member, sinceMs } = finding;
  const { nowMs, ensemble } = context;
  const attempts = attemptsFor(member, context);
  const lastMs = attempts.at(-1)?.atMs ?? 0;
  const { change } = ensemble;
  if (nowMs - sinceMs < graceMs || nowMs - lastMs < retryMs || change?.state === 'running') return [];
  const reason = findingText(finding, ensemble.engine);
  if (attempts.length >= attemptsMax) {
    const what = autopilotMessages.replacementsExhausted({ attempts: attemptsMax, member, reason });
    const todo = autopilotMessages.replacementsExhaustedHint;
    return [{ kind: 'escalate', member, what, todo, page: runbookPageOf(finding, ensemble.engine) }];
  }
  if (isUnfinished(change)) return [];
  return hasQuorumWithout(member, context)
    ? [{ kind: 'act', action: { kind: 'replace', member }, why: reason }]
    : [];
}
