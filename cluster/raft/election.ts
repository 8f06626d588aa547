/** Campaigns and votes (§5.2, §5.4.1), with pre-vote and the leader lease (thesis §9.6, §4.2.3). */
import { type MemberId, nextTerm, type Term } from '../base/ids.ts';
import type { MemberIdentity } from '../base/membership.ts';
import type { PreVote, RaftMessage, RequestVote } from './messages.ts';
import { send, sendAfterPersist } from './outbox.ts';
import { isQuorum } from './quorum.ts';
import type { Refusal } from './refusal.ts';
import { reachesBound } from './repair.ts';
import {
  becomeCandidate,
  becomeFollower,
  becomeLeader,
  becomePreCandidate,
  resetElectionTimeout,
} from './roles.ts';
import { drawElectionTicks, type Raft } from './state.ts';
import { type Ballot, decideVote } from './vote-rules.ts';

/** Time allowed for an election after a pre-vote: a disk write, a round trip and a margin. */
const campaignDeferTicks = 5;

/** A member that cannot campaign automatically only clears its known leader. */
export function onElectionTimeout(raft: Raft): void {
  if (raft.config.elections === 'automatic' && mayCampaign(raft)) {
    campaign(raft);
    return;
  }
  becomeFollower(raft, raft.term);
  resetElectionTimeout(raft);
}

export function mayCampaign(raft: Raft): boolean {
  return raft.mayLead === 'yes' && raft.repair === null && raft.log.members.isElectable(raft.commit);
}

export function campaign(raft: Raft): void {
  // A timeout suggests a slow election only if a quorum had granted the pre-vote.
  if (raft.role.kind === 'candidate' && raft.config.preVote === 'on' && raft.fastCampaigns === null)
    raft.slowElections += 1;
  if (raft.fastCampaigns !== null) raft.fastCampaigns += 1;
  if (raft.config.preVote === 'on') startPreVote(raft);
  else startElection(raft, 'noLeader');
}

/** A leadership transfer bypasses pre-vote and the leader lease (thesis §3.10). */
export function onTimeoutNow(raft: Raft): void {
  if (mayCampaign(raft)) startElection(raft, 'handedOver');
}

/** The leader campaigns in a term higher than `above`. It has the longest log and bypasses its own lease. */
export function startNewTerm(raft: Raft, above: Term): Refusal | null {
  if (!mayCampaign(raft)) return 'mayNotLead';
  becomeFollower(raft, above > raft.term ? above : raft.term);
  startElection(raft, 'handedOver');
  return null;
}

/** Aborts a campaign if the member becomes ineligible. A leader reacts on its next tick. */
export function onEligibilityChange(raft: Raft, may: 'yes' | 'no'): void {
  raft.mayLead = may;
  const { role } = raft;
  if (may === 'no' && (role.kind === 'preCandidate' || role.kind === 'candidate'))
    becomeFollower(raft, raft.term);
}

/**
 * Skips the election timeout after the leader's process exits. The lease has expired, so followers can vote
 * immediately; a random delay makes a split vote less likely.
 */
export function onLeaderGone(raft: Raft): void {
  if (campaignSoon(raft) === 'atOnce') onElectionTimeout(raft);
}

/**
 * Shortens the election timeout to a small random delay. Returns `atOnce` if the delay is zero: the caller
 * may campaign now or leave it to the next tick.
 */
export function campaignSoon(raft: Raft): 'atOnce' | 'later' {
  raft.fastCampaigns = 0;
  const delayTicks = raft.config.random(raft.config.timing.fastCampaignTicksMax + 1);
  raft.electionDueTick = Math.min(raft.electionDueTick, raft.nowTick + Math.max(1, delayTicks));
  return delayTicks === 0 ? 'atOnce' : 'later';
}

export function onVoteRequest(raft: Raft, candidate: MemberIdentity, request: PreVote | RequestVote): void {
  const verdict = decideVote(ballotOf(raft, candidate, request));
  const from = candidate.id;
  if (verdict === 'ignore') return;
  if (request.kind === 'preVote') {
    const granted = verdict === 'grant' && !losesTieBreak(raft, from, request);
    if (granted) deferCampaign(raft);
    const term = granted ? request.term : raft.term;
    send(raft, from, { kind: 'preVoteReply', term, verdict: granted ? 'granted' : 'refused' });
    return;
  }
  const granted = verdict === 'grant';
  if (request.term > raft.term) becomeFollower(raft, request.term);
  if (granted) {
    if (raft.role.kind === 'preCandidate') becomeFollower(raft, raft.term);
    raft.votedFor = { id: candidate.id, incarnation: candidate.incarnation };
    resetElectionTimeout(raft);
  }
  sendAfterPersist(raft, from, {
    kind: 'requestVoteReply',
    term: raft.term,
    verdict: granted ? 'granted' : 'refused',
  });
}

/**
 * After a leader exits, followers campaign almost simultaneously, and two that grant each other's pre-votes
 * split the vote. With equal logs, the lower id therefore wins. Pre-votes are not binding, so this can delay
 * an election but cannot affect safety.
 */
function losesTieBreak(raft: Raft, rival: MemberId, request: PreVote): boolean {
  if (raft.role.kind !== 'preCandidate' || raft.fastCampaigns === null) return false;
  const { last, lastTerm } = raft.log;
  const equal = request.lastIndex === last && request.lastTerm === lastTerm;
  return equal && request.term === nextTerm(raft.term) && raft.config.id < rival;
}

/** Gives the recipient of a pre-vote time to win its election. */
function deferCampaign(raft: Raft): void {
  if (raft.role.kind !== 'follower' || raft.fastCampaigns === null) return;
  const { fastCampaignTicksMax } = raft.config.timing;
  const delayTicks = campaignDeferTicks + raft.config.random(fastCampaignTicksMax + 1);
  raft.electionDueTick = Math.max(raft.electionDueTick, raft.nowTick + delayTicks);
}

export function onPreVoteReply(
  raft: Raft,
  from: MemberId,
  reply: RaftMessage & { kind: 'preVoteReply' },
): void {
  if (raft.role.kind !== 'preCandidate') return;
  if (reply.verdict !== 'granted' || reply.term !== nextTerm(raft.term)) return;
  raft.role.grantedBy.add(from);
  if (hasWon(raft, raft.role.grantedBy)) startElection(raft, 'noLeader');
}

export function onRequestVoteReply(
  raft: Raft,
  from: MemberId,
  reply: RaftMessage & { kind: 'requestVoteReply' },
): void {
  if (raft.role.kind !== 'candidate' || reply.verdict !== 'granted') return;
  raft.role.grantedBy.add(from);
  if (hasWon(raft, raft.role.grantedBy)) becomeLeader(raft, { ownVote: 'durable' });
}

function startPreVote(raft: Raft): void {
  const role = becomePreCandidate(raft);
  raft.electionDueTick = raft.nowTick + drawCampaignTimeout(raft);
  if (hasWon(raft, role.grantedBy)) {
    startElection(raft, 'noLeader');
    return;
  }
  const { last, lastTerm } = raft.log;
  const request: PreVote = {
    kind: 'preVote',
    term: nextTerm(raft.term),
    lastIndex: last,
    lastTerm,
  };
  for (const voter of otherVoters(raft)) send(raft, voter, request);
}

/** The self-vote counts immediately because no message is sent until it is durable. */
function startElection(raft: Raft, reason: RequestVote['reason']): void {
  const role = becomeCandidate(raft);
  raft.electionDueTick = raft.nowTick + drawCampaignTimeout(raft);
  if (hasWon(raft, role.grantedBy)) {
    becomeLeader(raft, { ownVote: 'staged' });
    return;
  }
  const { last, lastTerm } = raft.log;
  const request: RequestVote = {
    kind: 'requestVote',
    term: raft.term,
    lastIndex: last,
    lastTerm,
    reason,
  };
  for (const voter of otherVoters(raft)) sendAfterPersist(raft, voter, request);
}

/**
 * If the leader is known to be gone, a split vote is retried early, with randomized exponential backoff up to
 * the normal election timeout.
 */
function drawCampaignTimeout(raft: Raft): number {
  const { timing, random } = raft.config;
  if (raft.fastCampaigns !== null) {
    const spreadTicks = Math.max(1, timing.fastCampaignTicksMax) * 2 ** raft.fastCampaigns;
    // Wait at least two ticks: the first may be imminent, and a vote needs a disk write and a round trip.
    if (spreadTicks < timing.electionTicksMin) return 2 + random(spreadTicks);
    raft.fastCampaigns = null;
  }
  return drawElectionTicks(raft);
}

function ballotOf(raft: Raft, candidate: MemberIdentity, request: PreVote | RequestVote): Ballot {
  const { votedFor, term, log } = raft;
  const votedForCandidate = votedFor?.id === candidate.id && votedFor.incarnation === candidate.incarnation;
  const isUpToDate = log.isUpToDate(request) && reachesBound(raft.repair, request);
  return {
    request: request.kind === 'preVote' ? 'preVote' : 'vote',
    lease: leaseOf(raft, request),
    term: request.term < term ? 'older' : request.term === term ? 'same' : 'newer',
    vote: votedFor === null || votedForCandidate ? 'available' : 'given',
    log: isUpToDate ? 'upToDate' : 'behind',
  };
}

/** The lease blocks real votes only with check-quorum, which makes an isolated leader step down. */
function leaseOf(raft: Raft, request: PreVote | RequestVote): Ballot['lease'] {
  if (request.kind === 'requestVote') {
    if (raft.config.checkQuorum === 'off' || request.reason === 'handedOver') return 'ended';
  }
  if (raft.role.kind === 'leader') return 'held';
  const leader = raft.role.kind === 'follower' ? raft.role.leader : null;
  if (leader === null || leader.evidence === 'gone') return 'ended';
  return raft.nowTick - leader.lastContactTick < raft.config.timing.electionTicksMin ? 'held' : 'ended';
}

function hasWon(raft: Raft, grantedBy: ReadonlySet<MemberId>): boolean {
  return isQuorum(raft.log.members.voters, (voter) => grantedBy.has(voter));
}

function otherVoters({ log, config }: Raft): readonly MemberId[] {
  const { incoming, outgoing } = log.members.voters;
  return [...new Set([...incoming, ...outgoing])].filter((voter) => voter !== config.id);
}
