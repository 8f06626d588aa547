/** Derives link states, replication flow and votes from member reports. */
import { byImplementation, type EngineName } from '#api/engine/engines.ts';
import { unreportedFields } from '#api/engine/unreported-fields.ts';
import type { EnsembleView, MemberView } from '#api/ensemble/ensemble.ts';
import { cutLinks } from '#renderer/store/selectors.ts';
import { conditionOf, isCurrent } from '../shared/member-display/member-state.ts';

/** Members ping each other more often than this, even when idle. */
const silentAfterMs = 2_500;

/** ZooKeeper's links are measured inside the proxies, so only a delay that was added there is meaningful. */
const roundTripMsMin = byImplementation<number>({ embedded: 0, zookeeper: 1 });

/**
 * `silent`: no traffic and no known cut. `unknown`: an endpoint is not reporting or has just started, or an
 * unassisted drill withholds the state.
 */
export type LinkState = 'live' | 'silent' | 'cut' | 'unknown';

export interface Link {
  readonly a: number;
  readonly b: number;
  readonly forward: LinkState;
  readonly back: LinkState;
  readonly roundTripMs: number | null;
  readonly problem: 'slow' | 'lossy' | null;
  /** Replication from leader to follower. Null if neither endpoint is the leader. */
  readonly flow: Flow | null;
}

export interface Flow {
  readonly to: number;
  /** The follower's match index. A change means that entries were replicated. */
  readonly match: number;
  /** The follower is receiving a snapshot. */
  readonly isSnapshot: boolean;
}

/**
 * Returns one link per member pair, lower ID first. Pass null as `nowMs` while the console is disconnected,
 * so that reports are not treated as stale.
 */
export function linksOf(
  {
    engine,
    members,
    leader,
    health,
    unassisted,
  }: Pick<EnsembleView, 'engine' | 'members' | 'leader' | 'health' | 'unassisted'>,
  nowMs: number | null,
): readonly Link[] {
  const cut = cutLinks(members);
  return members.flatMap((a, index) =>
    members.slice(index + 1).map((b): Link => {
      const forward = unassisted ? 'unknown' : stateOf({ from: a, to: b, cut, nowMs });
      const back = unassisted ? 'unknown' : stateOf({ from: b, to: a, cut, nowMs });
      const isLive = forward === 'live' || back === 'live';
      const roundTripMs = isLive ? roundTripBetween(a, b) : null;
      return {
        a: a.id,
        b: b.id,
        forward,
        back,
        roundTripMs: roundTripMs !== null && roundTripMs >= roundTripMsMin[engine] ? roundTripMs : null,
        problem: linkProblem(health, [a.id, b.id]),
        flow: leader === a.id ? flowOf(engine, a, b) : leader === b.id ? flowOf(engine, b, a) : null,
      };
    }),
  );
}

/** Replication and faults. The other working links matter only in a partition, where they show its groups. */
export function notableLinks(links: readonly Link[]): readonly Link[] {
  const isBroken = ({ forward, back }: Link) => [forward, back].some((it) => it === 'cut' || it === 'silent');
  const lacksFlow = links.every(({ flow }) => flow === null);
  return links.filter(
    (link) =>
      link.flow !== null ||
      link.problem !== null ||
      isBroken(link) ||
      (link.forward === 'live' && (lacksFlow || links.some(isBroken))),
  );
}

function stateOf(link: {
  readonly from: MemberView;
  readonly to: MemberView;
  readonly cut: ReadonlySet<string>;
  readonly nowMs: number | null;
}): LinkState {
  const { from, to, cut, nowMs } = link;
  if (cut.has(`${from.id}>${to.id}`)) return 'cut';
  if (!isCurrent(conditionOf(to, nowMs)) || !isCurrent(conditionOf(from, nowMs))) return 'unknown';
  const heardMsAgo = to.report?.links.find(({ id }) => id === from.id)?.heardMsAgo ?? null;
  if (heardMsAgo !== null && heardMsAgo <= silentAfterMs) return 'live';
  // A member that just started may not have connected yet.
  const justStarted = [from, to].some(({ report }) => (report?.uptimeMs ?? 0) < silentAfterMs);
  return justStarted ? 'unknown' : 'silent';
}

/** The lower of the two endpoints' latest measurements, or null if there is none. */
export function roundTripBetween(a: MemberView, b: MemberView): number | null {
  const measured = [
    a.report?.links.find(({ id }) => id === b.id)?.roundTripMs,
    b.report?.links.find(({ id }) => id === a.id)?.roundTripMs,
  ].filter((value) => value !== null && value !== undefined);
  return measured.length === 0 ? null : Math.min(...measured);
}

function linkProblem({ reasons }: EnsembleView['health'], pair: readonly number[]): Link['problem'] {
  for (const reason of reasons) {
    if (reason.kind !== 'linkSlow' && reason.kind !== 'linkLossy') continue;
    if (pair.every((id) => reason.members.includes(id))) return reason.kind === 'linkSlow' ? 'slow' : 'lossy';
  }
  return null;
}

function flowOf(
  engine: EngineName,
  { id: leader, report }: MemberView,
  { id: to, report: own }: MemberView,
): Flow | null {
  if (unreportedFields(engine).has('followers'))
    return own?.leader === leader ? { to, match: own.applied, isSnapshot: false } : null;
  const follower = report?.followers.find(({ id }) => id === to);
  return follower === undefined
    ? null
    : { to, match: follower.match, isSnapshot: follower.mode === 'snapshot' };
}

export interface Vote {
  readonly from: number;
  readonly to: number;
}

/** Returns current-term votes for candidates and for a newly elected leader. */
export function votesOf(
  { members, leader }: Pick<EnsembleView, 'members' | 'leader'>,
  { nowMs, isNewLeader }: { readonly nowMs: number | null; readonly isNewLeader: boolean },
): readonly Vote[] {
  const candidateTerms = new Map(
    members.flatMap((member) => {
      const isCandidate = conditionOf(member, nowMs) === 'candidate' || (isNewLeader && member.id === leader);
      return isCandidate ? [[member.id, member.report?.term] as const] : [];
    }),
  );
  return members.flatMap((member) => {
    const { report, id } = member;
    if (report === null || !isCurrent(conditionOf(member, nowMs))) return [];
    const { votedFor, term } = report;
    if (votedFor === null || candidateTerms.get(votedFor) !== term) return [];
    return [{ from: id, to: votedFor }];
  });
}
