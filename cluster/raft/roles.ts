/** Role transitions (figure 4 of the Raft paper, plus the pre-candidate of thesis §9.6). */
import { logIndex, type MemberId, nextIndex, nextTerm, type Term } from '../base/ids.ts';
import type { Leadership } from './leadership.ts';
import { failReads } from './read-index.ts';
import { syncFollowers } from './reconfigure.ts';
import { type Campaign, drawElectionTicks, type KnownLeader, type Raft } from './state.ts';

const noPayload = new Uint8Array(0);

/**
 * `term` must not be older than the current term. The election timer keeps running, because only leader
 * messages and granted votes reset it (§5.2). A former leader must start the timer.
 */
export function becomeFollower(raft: Raft, term: Term): void {
  failReads(raft);
  if (raft.role.kind === 'leader') resetElectionTimeout(raft);
  raft.role = { kind: 'follower', leader: null };
  if (term > raft.term) {
    raft.term = term;
    raft.votedFor = null;
  }
}

/** Records contact with the leader of the current term. */
export function followLeader(raft: Raft, id: MemberId): KnownLeader {
  raft.slowElections = 0;
  resetElectionTimeout(raft);
  const known = raft.role.kind === 'follower' ? raft.role.leader : null;
  if (known !== null && known.id === id) {
    known.lastContactTick = raft.nowTick;
    known.evidence = 'none';
    return known;
  }
  failReads(raft);
  // Every leader has all committed entries (leader completeness).
  const leader: KnownLeader = { id, lastContactTick: raft.nowTick, evidence: 'none', matched: raft.commit };
  raft.role = { kind: 'follower', leader };
  return leader;
}

/** Keeps the term, so that a member that cannot win does not disrupt the ensemble. */
export function becomePreCandidate(raft: Raft): Campaign {
  failReads(raft);
  const role: Campaign = { kind: 'preCandidate', grantedBy: initialVotes(raft) };
  raft.role = role;
  return role;
}

export function becomeCandidate(raft: Raft): Campaign {
  failReads(raft);
  raft.term = nextTerm(raft.term);
  raft.votedFor = raft.log.members.self;
  const role: Campaign = { kind: 'candidate', grantedBy: initialVotes(raft) };
  raft.role = role;
  return role;
}

/**
 * Appends a no-op so that entries of earlier terms can commit (§5.4.2, §8). If `ownVote` is `staged`, the
 * self-vote is persisted together with that entry.
 */
export function becomeLeader(raft: Raft, { ownVote }: { readonly ownVote: 'durable' | 'staged' }): void {
  const { log, nowTick } = raft;
  const leadership: Leadership = {
    kind: 'leader',
    followers: new Map(),
    holdMessagesUntil: ownVote === 'durable' ? logIndex(0) : nextIndex(log.last),
    heartbeatDueTick: nowTick + raft.config.timing.heartbeatTicks,
    uncommittedBytes: 0,
    reads: { round: 0, active: null, waiting: [] },
    transfer: null,
    ineligibleSinceTick: null,
    nextTransferTick: nowTick,
  };
  syncFollowers(raft, leadership.followers);
  for (const entry of log.slice(nextIndex(raft.commit), log.last)) {
    leadership.uncommittedBytes += entry.payload.length;
  }
  raft.role = leadership;
  raft.fastCampaigns = null;
  raft.slowElections = 0;
  log.append({ index: nextIndex(log.last), term: raft.term, kind: 'noop', payload: noPayload });
}

/** The self-vote counts only if this incarnation is a voter. Another may have taken over the id. */
function initialVotes({ log, config }: Raft): Set<MemberId> {
  return new Set(log.members.isVoter ? [config.id] : []);
}

/** Also ends fast campaigning. */
export function resetElectionTimeout(raft: Raft): void {
  raft.electionDueTick = raft.nowTick + drawElectionTicks(raft);
  raft.fastCampaigns = null;
}
