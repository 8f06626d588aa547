/**
 * Computes the overall health level. A member counts as working if it reported recently, follows the current
 * leader, serves clients and is not lagging.
 */

import { compareBySeverity, findingImpact } from '#api/findings/findings.ts';
import type { Finding, Health, HealthReason } from '#api/findings/health.ts';
import { hasSilentLeader, toleranceOf } from '#api/findings/tolerance.ts';
import { majorityOf } from '#base/majority.ts';
import { type HealthContext, withLatestMembership } from './context.ts';

export interface HealthSummary extends Omit<Health, 'sinceMs' | 'reasons'> {
  /** Why writes are unavailable, or null if they are available. */
  readonly outage: HealthReason | null;
}

export function summarizeHealth(
  context: HealthContext,
  input: {
    readonly findings: readonly HealthReason[];
    /** Whether followers have had time to report the current leader. */
    readonly isConfirmed: boolean;
  },
): HealthSummary {
  const { findings, isConfirmed } = input;
  const { voters, reporting, following, leader } = context;
  const behind = new Set(
    findings.flatMap((finding) =>
      finding.kind === 'memberLagging' || finding.kind === 'applyStalled' ? [finding.member] : [],
    ),
  );
  // If the servers' lists differ, the leader's decides whose acknowledgements count.
  const hasListsDiffering = findings.some(({ kind }) => kind === 'serverListDiffers');
  const counted = hasListsDiffering ? new Set(leader?.report.membership.voters.map(({ id }) => id)) : voters;
  const workingVoters = following.flatMap(({ id }) =>
    voters.has(id) && counted.has(id) && !behind.has(id) ? [id] : [],
  );
  const working = workingVoters.length;
  const needed = majorityOf(voters.size);
  const reportingVoters = reporting.flatMap(({ id, report }) =>
    voters.has(id) && !report.isStandalone ? [id] : [],
  );
  const hasProblems = findings.some((finding) => findingImpact(finding) === 'members');
  const outage =
    jointOutageOf(context) ??
    outageOf({
      reportingVoters,
      findings,
      working,
      needed,
      hasLeader: leader !== null && (isConfirmed || working >= needed),
    });
  const unresponsive = findings.filter(
    (it) => it.kind === 'memberUnresponsive' && voters.has(it.member),
  ).length;
  const isUnknown = outage?.kind === 'noQuorum' && unresponsive > 0 && working + unresponsive >= needed;
  return {
    ...(isUnknown && { unresponsive }),
    level: levelOf(context, { working, needed, hasProblems }),
    working: outage?.kind === 'noQuorum' ? outage.working : working,
    total: voters.size,
    tolerance: hasSilentLeader(findings)
      ? 0
      : Math.max(0, toleranceOf({ working: workingVoters, needed, reasons: findings })),
    outage: isUnknown ? { ...outage, unresponsive } : outage,
  };
}

/** During a membership change an election needs a majority of the new voters and a majority of the old ones. */
function jointOutageOf({ leader, reporting }: HealthContext): HealthReason | null {
  const membership = withLatestMembership(reporting)?.report.membership;
  if (leader !== null || membership === undefined || membership.outgoing.length === 0) return null;
  for (const voters of [membership.voters, membership.outgoing]) {
    const working = voters.filter((voter) => reporting.some(({ id }) => id === voter.id)).length;
    const needed = majorityOf(voters.length);
    if (working < needed) return { kind: 'noQuorum', working, needed };
  }
  return null;
}

function outageOf(facts: {
  readonly reportingVoters: readonly number[];
  readonly findings: readonly HealthReason[];
  readonly working: number;
  readonly needed: number;
  readonly hasLeader: boolean;
}): HealthReason | null {
  const { reportingVoters, findings, working, needed, hasLeader } = facts;
  if (reportingVoters.length < needed)
    return { kind: 'noQuorum', working: largestGroup(reportingVoters, findings), needed };
  if (!hasLeader) return { kind: 'noLeader' };
  return working < needed ? { kind: 'noQuorum', working, needed } : null;
}

function largestGroup(members: readonly number[], findings: readonly HealthReason[]): number {
  const partition = findings.find(({ kind }) => kind === 'partitioned');
  const groups = partition?.kind === 'partitioned' ? partition.groups : [members];
  return Math.max(0, ...groups.map((group) => group.filter((id) => members.includes(id)).length));
}

function levelOf(
  { members, voters }: HealthContext,
  facts: { readonly working: number; readonly needed: number; readonly hasProblems: boolean },
): Health['level'] {
  const isDown = members
    .filter(({ id }) => voters.has(id))
    .every(({ process }) => process.kind === 'stopped' || process.kind === 'crashed');
  if (isDown) return 'stopped';
  if (facts.working < facts.needed) return 'noQuorum';
  return facts.hasProblems || facts.working < voters.size ? 'degraded' : 'healthy';
}

export function sortBySeverity(findings: readonly Finding[]): Finding[] {
  return [...findings].sort(compareBySeverity);
}
