/** The ensemble as its judges see it: who is there, who reports, who leads, who follows. */
import type { MemberReport, MemberView } from '../../api/ensemble.ts';

/** Reports come every 200 ms; after so long without one, a member is silent. */
const reportAgeMaxMs = 1_500;

/** What is looked at. */
export interface Seen {
  /** How far the wall clock was set lately: the times of the members' reports are without that. */
  readonly clockSetMs: number;
  readonly members: readonly MemberView[];
  /** A change of members that waits for the operator. */
  readonly unfinished: { readonly kind: string; readonly member: number } | null;
  /** Whom a change under way is about. */
  readonly changing: number | null;
  /** What running members will only know after a restart. */
  readonly pending: readonly { readonly member: number; readonly settings: readonly string[] }[];
  /** Members whose data directory is gone or empty. */
  readonly vanished: readonly number[];
  /** A workload that was stopped takes away what it had written. */
  readonly clearing: boolean;
  /** How long whoever looks was held up lately, in milliseconds: members get that much more time, twice over. */
  readonly heldUpMs: number;
  /** Above this, the fsync p99 of a disk is slow, in milliseconds; null: nobody said. */
  readonly slowDiskMs: number | null;
}

/** A member whose process runs and whose report is recent. */
export interface Reporting {
  readonly id: number;
  readonly report: MemberReport;
  /** Wall milliseconds, had nobody set the clock. */
  readonly atMs: number;
}

export interface Scene extends Seen {
  /** A member that has said nothing for longer is silent. */
  readonly silenceMaxMs: number;
  /** Wall milliseconds, had nobody set the clock. */
  readonly nowMs: number;
  /** Everyone who counts for a majority. */
  readonly voters: ReadonlySet<number>;
  /** Voters by the members' own word whom nobody here runs. */
  readonly unknownVoters: readonly number[];
  readonly reporting: readonly Reporting[];
  /** Of the newest term that anybody leads. */
  readonly leader: Reporting | null;
  /** Those who work with the leader, itself included. */
  readonly following: readonly Reporting[];
}

export function sceneOf(seen: Seen, wallMs: number): Scene {
  const nowMs = wallMs - seen.clockSetMs;
  const silenceMaxMs = silenceMax(seen);
  const reporting = reportingMembers(seen, nowMs);
  const leader = leaderAmong(reporting);
  const unknownVoters = unknownAmong(seen.members, leader ?? newest(reporting));
  return {
    ...seen,
    nowMs,
    silenceMaxMs,
    voters: new Set([
      ...votersAmong(seen.members).filter((id) => !isGivenUp(id, seen, leader)),
      ...unknownVoters,
    ]),
    unknownVoters,
    reporting,
    leader,
    following: leader === null ? [] : reporting.filter(({ report }) => follows(report, leader)),
  };
}

/** The leader of the newest term that reported lately; null when none did. */
export function currentLeader(
  seen: Pick<Seen, 'members' | 'heldUpMs' | 'clockSetMs'>,
  wallMs: number,
): { readonly id: number; readonly term: number } | null {
  const leader = leaderAmong(reportingMembers(seen, wallMs - seen.clockSetMs));
  return leader === null ? null : { id: leader.id, term: leader.report.term };
}

/** While an ensemble is founded, nobody is a voter yet: then all will be. */
function votersAmong(members: readonly MemberView[]): readonly number[] {
  const voters = members.filter(({ standing }) => standing === 'voter');
  return (voters.length > 0 ? voters : members).map(({ id }) => id);
}

/** A change that stopped half-way had taken its seat away already: the record says so only once it goes on. */
function isGivenUp(id: number, { unfinished }: Seen, leader: Reporting | null): boolean {
  if (leader === null || unfinished?.member !== id) return false;
  const { voters, outgoing } = leader.report.membership;
  return ![...voters, ...outgoing].some((seat) => seat.id === id);
}

function unknownAmong(members: readonly MemberView[], source: Reporting | null): readonly number[] {
  const known = new Set(members.map(({ id }) => id));
  const voters = source?.report.membership.voters ?? [];
  return voters.map(({ id }) => id).filter((id) => !known.has(id));
}

export function newest(reporting: readonly Reporting[]): Reporting | null {
  const byMembership = [...reporting].sort((a, b) => b.report.membershipIndex - a.report.membershipIndex);
  return byMembership[0] ?? null;
}

function silenceMax({ heldUpMs }: Pick<Seen, 'heldUpMs'>): number {
  return reportAgeMaxMs + 2 * heldUpMs;
}

function reportingMembers(seen: Pick<Seen, 'members' | 'heldUpMs'>, nowMs: number): readonly Reporting[] {
  const reporting: Reporting[] = [];
  for (const { id, process, report, reportedAtMs } of seen.members) {
    if (process.kind !== 'up' || report === null || reportedAtMs === null) continue;
    if (nowMs - reportedAtMs <= silenceMax(seen)) reporting.push({ id, report, atMs: reportedAtMs });
  }
  return reporting;
}

function leaderAmong(reporting: readonly Reporting[]): Reporting | null {
  let leader: Reporting | null = null;
  for (const member of reporting) {
    if (member.report.role !== 'leader') continue;
    if (leader === null || member.report.term > leader.report.term) leader = member;
  }
  return leader;
}

function follows(report: MemberReport, leader: Reporting): boolean {
  // One that was asked to leave its clients to others works as before but for that.
  const serves = report.serving || report.clientsAway;
  return serves && report.leader === leader.id && report.term === leader.report.term;
}
