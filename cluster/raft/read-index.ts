/**
 * Linearizable reads without a log entry (ReadIndex, thesis §6.4). The leader records its commit index,
 * confirms its leadership with a new heartbeat round, and returns the index. One round serves all reads
 * waiting when it starts. Followers forward reads to the leader.
 */
import type { LogIndex, MemberId } from '../base/ids.ts';
import { readsWaitingMax } from '../base/limits.ts';
import { broadcastHeartbeat } from './heartbeat.ts';
import type { LeaderRead, Leadership } from './leadership.ts';
import type { RaftMessage } from './messages.ts';
import { send } from './outbox.ts';
import { isQuorum } from './quorum.ts';
import type { Raft } from './state.ts';

/** Handles a read barrier requested on this member. */
export function requestRead(raft: Raft, id: number): void {
  if (raft.role.kind === 'leader') {
    enqueueRead(raft, raft.role, { origin: { kind: 'local', id }, sinceTick: raft.nowTick });
    return;
  }
  const leader = raft.role.kind === 'follower' ? raft.role.leader : null;
  if (leader === null || leader.evidence === 'gone' || raft.forwardedReads.size >= readsWaitingMax) {
    raft.out.reads.push({ kind: 'failed', id });
    return;
  }
  const ticket = raft.nextReadTicket;
  raft.nextReadTicket += 1;
  raft.forwardedReads.set(ticket, { id, sinceTick: raft.nowTick });
  send(raft, leader.id, { kind: 'readRequest', term: raft.term, ticket });
}

/** Handles a read barrier forwarded by a follower. */
export function onReadRequest(
  raft: Raft,
  from: MemberId,
  { ticket }: RaftMessage & { kind: 'readRequest' },
): void {
  const read: LeaderRead = { origin: { kind: 'follower', member: from, ticket }, sinceTick: raft.nowTick };
  if (raft.role.kind === 'leader') enqueueRead(raft, raft.role, read);
  else completeRead(raft, read, null);
}

export function onReadReply(raft: Raft, { ticket, index }: RaftMessage & { kind: 'readReply' }): void {
  const read = raft.forwardedReads.get(ticket);
  if (read === undefined) return;
  raft.forwardedReads.delete(ticket);
  raft.out.reads.push(
    index === null ? { kind: 'failed', id: read.id } : { kind: 'ready', id: read.id, index },
  );
}

/** A new leader must first commit an entry in its term; until then its commit index may be stale. */
export function startReadRound(raft: Raft, leadership: Leadership): void {
  const { reads } = leadership;
  if (reads.active !== null || reads.waiting.length === 0) return;
  if (raft.log.termAt(raft.commit) !== raft.term) return;
  reads.round += 1;
  reads.active = { index: raft.commit, reads: reads.waiting, confirmedBy: new Set([raft.config.id]) };
  reads.waiting = [];
  broadcastHeartbeat(raft, leadership);
  finishRoundOnQuorum(raft, leadership);
}

/** A heartbeat reply shows that the follower knew no newer leader after the round started. */
export function confirmReadRound(
  raft: Raft,
  leadership: Leadership,
  { from, round }: { readonly from: MemberId; readonly round: number },
): void {
  const { active } = leadership.reads;
  if (active === null || round !== leadership.reads.round) return;
  active.confirmedBy.add(from);
  finishRoundOnQuorum(raft, leadership);
}

export function expireReads(raft: Raft): void {
  const expiredSince = raft.nowTick - raft.config.timing.electionTicksMax;
  for (const [ticket, read] of raft.forwardedReads) {
    if (read.sinceTick > expiredSince) break;
    raft.forwardedReads.delete(ticket);
    raft.out.reads.push({ kind: 'failed', id: read.id });
  }
  if (raft.role.kind === 'leader') expireLeaderReads(raft, raft.role, expiredSince);
}

/** Fails all pending reads after a change of leader or role. */
export function failReads(raft: Raft): void {
  for (const read of raft.forwardedReads.values()) raft.out.reads.push({ kind: 'failed', id: read.id });
  raft.forwardedReads.clear();
  if (raft.role.kind !== 'leader') return;
  const { active, waiting } = raft.role.reads;
  for (const read of active?.reads ?? []) completeRead(raft, read, null);
  for (const read of waiting) completeRead(raft, read, null);
  raft.role.reads.active = null;
  raft.role.reads.waiting = [];
}

function enqueueRead(raft: Raft, leadership: Leadership, read: LeaderRead): void {
  const { active, waiting } = leadership.reads;
  if ((active?.reads.length ?? 0) + waiting.length >= readsWaitingMax) {
    completeRead(raft, read, null);
    return;
  }
  waiting.push(read);
  startReadRound(raft, leadership);
}

function finishRoundOnQuorum(raft: Raft, leadership: Leadership): void {
  const { active } = leadership.reads;
  if (active === null) return;
  if (!isQuorum(raft.log.members.voters, (voter) => active.confirmedBy.has(voter))) return;
  leadership.reads.active = null;
  for (const read of active.reads) completeRead(raft, read, active.index);
  startReadRound(raft, leadership);
}

function expireLeaderReads(raft: Raft, leadership: Leadership, expiredSince: number): void {
  const { reads } = leadership;
  const oldest = reads.active?.reads[0] ?? reads.waiting[0];
  if (oldest === undefined || oldest.sinceTick > expiredSince) return;
  for (const read of reads.active?.reads ?? []) completeRead(raft, read, null);
  reads.active = null;
  for (const read of reads.waiting) if (read.sinceTick <= expiredSince) completeRead(raft, read, null);
  reads.waiting = reads.waiting.filter((read) => read.sinceTick > expiredSince);
  startReadRound(raft, leadership);
}

/** A null index is a failure. */
function completeRead(raft: Raft, { origin }: LeaderRead, index: LogIndex | null): void {
  if (origin.kind === 'follower') {
    const { member, ticket } = origin;
    send(raft, member, { kind: 'readReply', term: raft.term, ticket, index });
    return;
  }
  const { id } = origin;
  raft.out.reads.push(index === null ? { kind: 'failed', id } : { kind: 'ready', id, index });
}
