/**
 * Problems that the autopilot escalates: those that need a manual repair, a decision about data loss, or
 * quorum recovery.
 */

import type { AutopilotPolicy } from '../../api/autopilot.ts';
import { adviceWithCommands } from '../../api/findings/actions.ts';
import {
  assessVoterLoss,
  findingText,
  isDirectoryMisconfigured,
  remedyFor,
  runbookPageOf,
} from '../../api/findings/findings.ts';
import type { Finding } from '../../api/health.ts';
import { asSentence } from '../../i18n/message.ts';
import { autopilotMessages } from '../../i18n/messages/autopilot.en.ts';
import { type Escalation, findingsOfKind, type PolicyContext } from './policy.ts';

const policyByFinding: Partial<Record<Finding['kind'], AutopilotPolicy>> = {
  memberDown: 'restartCrashed',
  crashLoop: 'restartCrashed',
  memberPaused: 'resumePaused',
  memberSilent: 'restartStalled',
  applyStalled: 'restartStalled',
  memberLost: 'replaceLost',
  directoryRefused: 'replaceLost',
  memberFenced: 'mendDiverged',
  diverged: 'mendDiverged',
};

/** How long a finding must persist before it is escalated. Unlisted kinds are never escalated. */
const escalationDelayMs: Partial<Record<Finding['kind'], number>> = {
  diskTrouble: 0,
  clockOff: 5_000,
  removedKnocks: 5_000,
  voterUnknown: 10_000,
  changeUnfinished: 40_000,
  electionStorm: 15_000,
  partitioned: 20_000,
  linkCut: 20_000,
  linkDead: 20_000,
  overload: 20_000,
  sessionsExpiring: 10_000,
  znodesGone: 0,
  noLeader: 30_000,
  noQuorum: 30_000,
  slowDisk: 30_000,
  starved: 60_000,
  linkSlow: 60_000,
  linkLossy: 60_000,
  memberDown: 30_000,
  crashLoop: 30_000,
  memberPaused: 30_000,
  memberSilent: 60_000,
  applyStalled: 30_000,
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
      needsOperator(finding, enabled) &&
      context.nowMs - finding.sinceMs >= (escalationDelayMs[finding.kind] ?? 0),
  );
  const causes = overdue.filter(({ kind }) => !symptoms.has(kind));
  // Report symptoms only if no root cause is known.
  const reported = quorum === null && causes.length === 0 ? overdue : causes;
  return [
    ...(quorum === null ? [] : [quorum]),
    ...reported.map((finding) => escalationFor(finding, context.ensemble)),
  ];
}

const symptoms: ReadonlySet<Finding['kind']> = new Set(['noQuorum', 'noLeader', 'sessionsExpiring']);

function needsOperator(finding: Finding, enabled: ReadonlySet<AutopilotPolicy>): boolean {
  if (escalationDelayMs[finding.kind] === undefined) return false;
  // A stopped member was stopped deliberately.
  if (finding.kind === 'memberDown' && finding.state !== 'crashed') return false;
  if (finding.kind === 'diverged' && finding.majority.length === 0) return true;
  if (finding.kind === 'directoryRefused' && isDirectoryMisconfigured(finding)) return true;
  const policy = policyByFinding[finding.kind];
  return policy === undefined || !enabled.has(policy);
}

function escalationFor(finding: Finding, ensemble: PolicyContext['ensemble']): Escalation {
  const text = findingText(finding, ensemble.engine);
  return {
    member: 'member' in finding ? finding.member : null,
    what: asSentence(text),
    todo: adviceWithCommands(remedyFor(finding, ensemble)),
    page: runbookPageOf(finding, ensemble.engine),
    finding,
  };
}

/** Returns an escalation if quorum cannot be restored without the operator. */
function quorumEscalation(context: PolicyContext): Escalation | null {
  const { health, settings, members } = context.ensemble;
  if (health.level !== 'noQuorum' && health.level !== 'stopped') return null;
  const { lostVoters, remaining, needed, remedy } = assessVoterLoss(context.ensemble);
  if (remedy !== null) {
    const majorityLost = autopilotMessages.majorityLost({
      lost: lostVoters.length,
      total: health.total,
      members: lostVoters.join(', '),
      needed,
    });
    return {
      member: null,
      what: remaining === 0 ? autopilotMessages.allDirectoriesLost : majorityLost,
      todo: adviceWithCommands(remedy),
      page: remaining === 0 ? 'older-backup' : 'lost-majority',
    };
  }
  const stopped = findingsOfKind(context, ['memberDown']).filter(({ state }) => state === 'stopped');
  const [first] = stopped;
  if (first !== undefined && remaining - stopped.length < needed) {
    return {
      member: first.member,
      what: autopilotMessages.quorumNeedsStoppedMembers({
        members: stopped.map(({ member }) => member).join(', '),
      }),
      todo: autopilotMessages.startMemberHint({ member: first.member }),
      page: 'no-quorum',
    };
  }
  const isLeaderless = findingsOfKind(context, ['noLeader']).length > 0;
  if (!isLeaderless || settings.elections === 'automatic') return null;
  const candidate = members
    .filter(({ standing, process }) => standing === 'voter' && process.kind === 'up')
    .sort((a, b) => (b.report?.last ?? 0) - (a.report?.last ?? 0))[0];
  return {
    member: candidate?.id ?? null,
    what: autopilotMessages.manualElectionNeeded,
    todo: autopilotMessages.campaignHint({ member: candidate?.id ?? 'N' }),
    page: 'no-leader',
  };
}
