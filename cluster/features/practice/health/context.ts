/** The input of the health rules: observed state plus the derived voters, leader and followers. */

import type { MemberReport, MemberView } from '#api/ensemble/ensemble.ts';
import type { MisplacedDirectory } from '#api/findings/health.ts';

/** Reports arrive every 200 ms. A member is unresponsive after this long without one. */
export const reportAgeMaxMs = 1_500;

export interface ObservedState {
  /** Total adjustment of the wall clock, already subtracted from the report timestamps. */
  readonly clockShiftMs: number;
  readonly members: readonly MemberView[];
  /** A failed or interrupted membership change. */
  readonly unfinished: { readonly kind: string; readonly member: number } | null;
  /** The member affected by the running membership change. */
  readonly changing: number | null;
  /** That change is a replacement. */
  readonly isReplacing: boolean;
  /** Settings that require a restart. */
  readonly pending: readonly { readonly member: number; readonly settings: readonly string[] }[];
  /** Members whose data directory is missing or empty. */
  readonly missingDirectories: readonly number[];
  /** For those of them whose configuration names the wrong folder. */
  readonly misplacedDirectories: ReadonlyMap<number, MisplacedDirectory>;
  /** Whether a workload is deleting its own znodes. */
  readonly clearing: boolean;
  /** Recent lag of the supervisor itself. Twice this value is added to the report timeout. */
  readonly supervisorLagMs: number;
  /** The configured fsync threshold, or null for the default. */
  readonly slowDiskMs: number | null;
}

/** A running member with a recent report. */
export interface ReportingMember {
  readonly id: number;
  readonly report: MemberReport;
  /** Wall-clock time of the report, excluding clock adjustments. */
  readonly atMs: number;
}

export interface HealthContext extends ObservedState {
  readonly reportTimeoutMs: number;
  /** Wall-clock time, excluding clock adjustments. */
  readonly nowMs: number;
  readonly voters: ReadonlySet<number>;
  /** Voters in the reported membership that this supervisor does not manage. */
  readonly unknownVoters: readonly number[];
  readonly reporting: readonly ReportingMember[];
  /** The leader with the highest term. Its report is old if only its followers have reported recently. */
  readonly leader: ReportingMember | null;
  /** Members that follow the leader in its current term, including the leader. */
  readonly following: readonly ReportingMember[];
}

export function buildHealthContext(observed: ObservedState, wallMs: number): HealthContext {
  const nowMs = wallMs - observed.clockShiftMs;
  const reportTimeoutMs = reportTimeout(observed);
  const reporting = reportingMembers(observed, nowMs);
  const leader = leaderAmong(reporting) ?? unresponsiveLeader(observed.members, reporting);
  const unknownVoters = unknownAmong(observed.members, leader ?? withLatestMembership(reporting));
  return {
    ...observed,
    nowMs,
    reportTimeoutMs,
    voters: new Set([
      ...votersAmong(observed.members).filter((id) => !isAlreadyRemoved(id, observed, leader)),
      ...unknownVoters,
    ]),
    unknownVoters,
    reporting,
    leader,
    following: leader === null ? [] : reporting.filter(({ report }) => follows(report, leader)),
  };
}

/** The leader with the highest term among the members that reported recently. */
export function currentLeader(
  observed: Pick<ObservedState, 'members' | 'supervisorLagMs' | 'clockShiftMs'>,
  wallMs: number,
): { readonly id: number; readonly term: number } | null {
  const leader = leaderAmong(reportingMembers(observed, wallMs - observed.clockShiftMs));
  return leader === null ? null : { id: leader.id, term: leader.report.term };
}

/** During bootstrap no member is a voter yet, so all members count. */
function votersAmong(members: readonly MemberView[]): readonly number[] {
  const voters = members.filter(({ membership }) => membership === 'voter');
  return (voters.length > 0 ? voters : members).map(({ id }) => id);
}

/** An unfinished change may have removed the member without updating the ensemble record yet. */
function isAlreadyRemoved(
  id: number,
  { unfinished }: ObservedState,
  leader: ReportingMember | null,
): boolean {
  if (leader === null || unfinished?.member !== id) return false;
  const { voters, outgoing } = leader.report.membership;
  return ![...voters, ...outgoing].some((voter) => voter.id === id);
}

function unknownAmong(members: readonly MemberView[], source: ReportingMember | null): readonly number[] {
  const managed = new Set(members.map(({ id }) => id));
  const voters = source?.report.membership.voters ?? [];
  return voters.map(({ id }) => id).filter((id) => !managed.has(id));
}

export function withLatestMembership(reporting: readonly ReportingMember[]): ReportingMember | null {
  const byMembership = [...reporting].sort((a, b) => b.report.membershipIndex - a.report.membershipIndex);
  return byMembership[0] ?? null;
}

function reportTimeout({ supervisorLagMs }: Pick<ObservedState, 'supervisorLagMs'>): number {
  return reportAgeMaxMs + 2 * supervisorLagMs;
}

function reportingMembers(
  observed: Pick<ObservedState, 'members' | 'supervisorLagMs'>,
  nowMs: number,
): readonly ReportingMember[] {
  const reporting: ReportingMember[] = [];
  for (const { id, process, report, reportedAtMs } of observed.members) {
    if (process.kind !== 'up' || report === null || reportedAtMs === null) continue;
    if (nowMs - reportedAtMs <= reportTimeout(observed)) reporting.push({ id, report, atMs: reportedAtMs });
  }
  return reporting;
}

function leaderAmong(reporting: readonly ReportingMember[]): ReportingMember | null {
  let leader: ReportingMember | null = null;
  for (const member of reporting) {
    if (member.report.role !== 'leader') continue;
    if (leader === null || member.report.term > leader.report.term) leader = member;
  }
  return leader;
}

/** An overloaded leader can miss its reports and keep its followers. */
function unresponsiveLeader(
  members: readonly MemberView[],
  reporting: readonly ReportingMember[],
): ReportingMember | null {
  const leader = leaderAmong(
    members.flatMap(({ id, process, report, reportedAtMs: atMs }) =>
      process.kind === 'up' && report !== null && atMs !== null ? [{ id, report, atMs }] : [],
    ),
  );
  return leader !== null && reporting.some(({ report }) => follows(report, leader)) ? leader : null;
}

function follows(report: MemberReport, leader: ReportingMember): boolean {
  // A member whose clients are drained still replicates and votes.
  const serves = report.serving || report.clientsAway;
  return serves && report.leader === leader.id && report.term === leader.report.term;
}
