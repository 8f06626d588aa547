/** Invariants of the Raft state. Tests and the simulator check them after every step. */
import { assert } from '../base/assert.ts';
import { appendMessagesInFlightMax, readsWaitingMax } from '../base/limits.ts';
import { checkMembership, type Membership } from '../base/membership.ts';
import type { Leadership } from './leadership.ts';
import type { Progress } from './progress.ts';
import type { KnownLeader, Raft } from './state.ts';

export function checkInvariants(raft: Raft): void {
  const { log, durability, role, config } = raft;
  assert(raft.applied <= raft.dispatched, 'applied index exceeds the dispatched index');
  assert(raft.dispatched <= raft.commit, 'applied an uncommitted entry');
  assert(raft.dispatched <= durability.persisted, 'applied an entry that is not durable');
  assert(raft.commit <= log.last, 'committed past the end of the log');
  assert(durability.persisted <= log.last, 'persisted past the end of the log');
  assert(log.lastTerm <= raft.term, 'last log term exceeds the current term');
  assert(raft.stagedHardState.term === raft.term, 'a term was not staged for the disk');
  assert(raft.stagedHardState.votedFor === raft.votedFor, 'a vote was not staged for the disk');
  assert(log.base.index <= (raft.snapshot?.index ?? 0), 'log is compacted beyond the snapshot');
  assert((raft.snapshot?.index ?? 0) <= raft.applied, 'snapshot covers unapplied entries');
  assert(log.members.index <= log.last, 'membership index is past the end of the log');
  checkOnce(log.members.membership);
  assert(raft.repair === null || role.kind === 'follower', 'only a follower may have a damaged log');
  assert(raft.forwardedReads.size <= readsWaitingMax, 'too many forwarded reads');
  if (role.kind !== 'leader') assert(raft.electionDueTick > raft.nowTick, 'an election is overdue');
  if (role.kind === 'follower' && role.leader !== null) checkFollowing(raft, role.leader);
  if (role.kind === 'candidate') assert(raft.votedFor?.id === config.id, 'candidate did not vote for itself');
  if (role.kind === 'leader') checkLeadership(raft, role);
}

/** Memberships are immutable, so each is validated only once. */
const validated = new WeakSet<Membership>();

function checkOnce(membership: Membership): void {
  if (validated.has(membership)) return;
  checkMembership(membership);
  validated.add(membership);
}

function checkFollowing(raft: Raft, leader: KnownLeader): void {
  assert(leader.id !== raft.config.id, 'follower is its own leader');
  assert(leader.matched >= raft.commit, 'commit index exceeds the matched index');
  assert(leader.matched <= raft.log.last, 'matched past the end of the log');
  assert(
    raft.forwardedReads.size === 0 || leader.evidence === 'none',
    'reads are pending on a leader that is gone',
  );
}

function checkLeadership(raft: Raft, leadership: Leadership): void {
  const { reads, followers } = leadership;
  assert(raft.votedFor?.id === raft.config.id, 'leader did not vote for itself');
  assert(raft.log.lastTerm === raft.term, 'leader has no entry in its term');
  const { others } = raft.log.members;
  assert(followers.size === others.length, 'follower count differs from the membership');
  for (const { id, incarnation } of others)
    assert(followers.get(id)?.incarnation === incarnation, 'member has no progress record', { id });
  assert(raft.forwardedReads.size === 0, 'leader has forwarded reads');
  assert(
    reads.active !== null || reads.waiting.length === 0 || !hasCommitted(raft),
    'reads are waiting but no round is active',
  );
  assert(leadership.uncommittedBytes === uncommittedBytes(raft), 'uncommitted bytes miscounted');
  for (const follower of followers.values()) checkProgress(raft, follower);
}

function checkProgress(raft: Raft, follower: Progress): void {
  const { match, next, mode, inFlight } = follower;
  assert(match < next, 'match must stay below next');
  assert(match <= raft.log.last, 'matched past the end of the log');
  assert(next <= raft.log.last + 1, 'next past the end of the log');
  assert(mode.kind === 'replicate' || inFlight.length === 0, 'in-flight messages outside replicate mode');
  assert(inFlight.length <= appendMessagesInFlightMax, 'too many messages in flight');
  let bytes = 0;
  let last = match;
  for (const message of inFlight) {
    assert(message.last > last, 'messages in flight out of order');
    last = message.last;
    bytes += message.bytes;
  }
  assert(bytes === follower.inFlightBytes, 'bytes in flight miscounted');
  assert(mode.kind !== 'replicate' || last === next - 1, 'an entry is neither acknowledged nor in flight');
}

function hasCommitted(raft: Raft): boolean {
  return raft.log.termAt(raft.commit) === raft.term;
}

function uncommittedBytes({ log, commit }: Raft): number {
  let bytes = 0;
  for (const entry of log.slice(commit, log.last)) if (entry.index > commit) bytes += entry.payload.length;
  return bytes;
}
