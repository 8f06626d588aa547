/** The membership and reachable members, as reported by the leader. */
import type { EnsembleView, MemberReport } from '../../api/ensemble.ts';
import type { MembershipView, SeatView } from '../../api/membership.ts';

/** Several heartbeat intervals, plus a margin for slow machines. */
const heardMaxMs = 1_500;

export interface Agreed {
  readonly leader: number;
  readonly report: MemberReport;
  readonly membership: MembershipView;
  /**
   * The membership is committed, is not a joint configuration, and the leader reaches a majority. An isolated
   * leader's report may be stale.
   */
  readonly settled: boolean;
  /** Includes the leader. */
  readonly heard: ReadonlySet<number>;
}

/** The ensemble record stores incarnations as numbers; reports use hexadecimal strings. */
export interface RecordedSeat {
  readonly id: number;
  readonly incarnation: number;
}

/** Returns null if there is no leader. */
export function agreedOf({ leader, members }: Pick<EnsembleView, 'leader' | 'members'>): Agreed | null {
  const report = members.find(({ id }) => id === leader)?.report ?? null;
  if (leader === null || report === null) return null;
  const up = new Set(members.filter(({ process }) => process.kind === 'up').map(({ id }) => id));
  const following = report.followers.filter(({ id, silentMs }) => up.has(id) && silentMs <= heardMaxMs);
  const heard = new Set([leader, ...following.map(({ id }) => id)]);
  const { membership, membershipIndex, commit } = report;
  return {
    leader,
    report,
    membership,
    settled: membershipIndex <= commit && membership.outgoing.length === 0 && isMajority(membership, heard),
    heard,
  };
}

export function isMajority({ voters }: MembershipView, members: ReadonlySet<number>): boolean {
  return voters.filter(({ id }) => members.has(id)).length * 2 > voters.length;
}

export function has(seats: readonly SeatView[], { id, incarnation }: RecordedSeat): boolean {
  return seats.some((seat) => seat.id === id && seat.incarnation === incarnation.toString(16));
}

export function belongs({ voters, outgoing, learners }: MembershipView, seat: RecordedSeat): boolean {
  return has(voters, seat) || has(outgoing, seat) || has(learners, seat);
}
