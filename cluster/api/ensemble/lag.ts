/**
 * The lag of a server: the committed transactions that it has not applied. Only a leader knows how many there are.
 * Without one, the highest position that was ever seen gives a lower bound, and a lower bound of 0 is unknown.
 */
import type { EngineName } from '../engine/engines.ts';
import { entriesBetween, reportedValue } from '../engine/reported-values.ts';
import type { Health } from '../findings/health.ts';
import type { RemoteServerStats, RemoteServerStatus } from '../remote/remote-status.ts';
import type { EnsembleView, MemberReport, MemberView } from './ensemble.ts';
import { knownMatchIndex } from './match-index.ts';

export interface Lag {
  readonly count: number;
  readonly isLowerBound: boolean;
}

const exactly = (count: number): Lag => ({ count: Math.max(0, count), isLowerBound: false });
const atLeast = (count: number): Lag | null => (count > 0 ? { count, isLowerBound: true } : null);

function lagBehind(engine: EngineName, applied: number, commit: number, hasLeader: boolean): Lag | null {
  const count = entriesBetween(engine, applied, commit);
  // A server in an earlier epoch lacks at least the transactions of the latest one.
  if (count === null) return applied < commit ? atLeast(commit % 2 ** 32) : null;
  return hasLeader ? exactly(count) : atLeast(count);
}

/** Members report at different times, so the leader's match index gives what a follower has yet to receive. */
export function followerLag(
  member: { readonly id: number; readonly report: MemberReport },
  leader: MemberReport,
): number {
  const toReceive = leader.commit - (knownMatchIndex(member, leader) ?? leader.commit);
  return Math.max(0, toReceive) + Math.max(0, member.report.commit - member.report.applied);
}

/** A member that a forced recovery has removed has reported the positions of another history. */
export function highestCommit(members: readonly Pick<MemberView, 'report' | 'membership'>[]): number {
  return Math.max(0, ...members.map((it) => (it.membership === 'lost' ? 0 : (it.report?.commit ?? 0))));
}

/** Whether the member's last report describes a log that is gone, or that is no longer a part of the ensemble. */
export function hasLostLog(
  { id, membership, process }: MemberView,
  health: Pick<Health, 'reasons'>,
): boolean {
  const isAwaitingData = (membership === 'creating' || membership === 'joining') && !('pid' in process);
  return (
    membership === 'lost' ||
    isAwaitingData ||
    health.reasons.some(
      (it) => it.kind === 'directoryRefused' && it.member === id && it.problem === 'missing',
    )
  );
}

export function memberLag(
  id: number,
  {
    engine,
    members,
    leader,
    health,
  }: Pick<EnsembleView, 'engine' | 'members' | 'leader'> & { readonly health: Pick<Health, 'reasons'> },
): Lag | null {
  if (members.some((it) => it.id === id && hasLostLog(it, health))) return null;
  const [report, leading] = [id, leader].map((wanted) => members.find((it) => it.id === wanted)?.report);
  if (!report || reportedValue(engine, report, 'applied') === null) return null;
  // A restarted member applies its log only once a leader has confirmed it, but it does not lack those entries.
  const held = Math.max(report.applied, reportedValue(engine, report, 'last') ?? 0);
  if (!leading) return lagBehind(engine, held, highestCommit(members), false);
  return leading.followers.some((it) => it.id === id) && reportedValue(engine, leading, 'followers') !== null
    ? exactly(followerLag({ id, report }, leading))
    : lagBehind(engine, report.applied, leading.commit, true);
}

type Server = Pick<RemoteServerStatus, 'state' | 'lastKnown' | 'standing'>;

const highestZxid = (stats: readonly RemoteServerStats[]) =>
  Math.max(-1, ...stats.map(({ zxid }) => Number(zxid)));

export function remoteServerLag({ state, standing }: Server, servers: readonly Server[]): Lag | null {
  if (state.kind !== 'answered' || standing === 'foreign') return null;
  const own = servers.filter((it) => it.standing !== 'foreign');
  const current = own.flatMap((it) => (it.state.kind === 'answered' ? it.state : []));
  const lastKnown = highestZxid(own.flatMap((it) => it.lastKnown?.stats ?? []));
  const leading = highestZxid(current.filter(({ mode }) => mode === 'leader' || mode === 'standalone'));
  // A leader that is behind an earlier observation has lost transactions itself.
  const hasLeader = leading >= Math.max(0, lastKnown);
  const commit = hasLeader ? leading : Math.max(lastKnown, highestZxid(current));
  return lagBehind('zookeeper', Number(state.zxid), commit, hasLeader);
}
