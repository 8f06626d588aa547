/** Follower side of log replication (§5.3). */
import { assert } from '../base/assert.ts';
import type { Entry } from '../base/entry.ts';
import { type LogIndex, logIndex, type MemberId } from '../base/ids.ts';
import { learnCommit } from './commit.ts';
import type { AppendEntries, Heartbeat } from './messages.ts';
import { send, sendAfterPersist } from './outbox.ts';
import { requestBound } from './repair.ts';
import { followLeader } from './roles.ts';
import type { KnownLeader, Raft } from './state.ts';

export function onAppendEntries(raft: Raft, from: MemberId, message: AppendEntries): void {
  const leader = followLeader(raft, from);
  const { previousIndex, previousTerm, entries } = message;
  const { base } = raft.log;
  // Compacted entries are committed, so they match the leader's log.
  const isCompacted = previousIndex < base.index;
  if (!isCompacted && raft.log.termAt(previousIndex) !== previousTerm) {
    reject(raft, leader, message);
    return;
  }
  storeEntries(raft, leader, isCompacted ? entries.filter(({ index }) => index > base.index) : entries);
  leader.matched = maxIndex(leader.matched, logIndex(previousIndex + entries.length));
  learnCommit(raft, leader, message.commit);
  acknowledge(raft, leader);
}

/**
 * Replies without waiting for the disk, because the reply makes no durability claim. `message.match` is not
 * trusted: it may refer to another incarnation or to entries lost since.
 */
export function onHeartbeat(raft: Raft, from: MemberId, message: Heartbeat): void {
  const leader = followLeader(raft, from);
  learnCommit(raft, leader, message.commit);
  send(raft, from, {
    kind: 'heartbeatReply',
    term: raft.term,
    round: message.round,
    sent: message.sent,
    received: leader.matched,
  });
  if (raft.repair !== null) requestBound(raft, raft.repair, from);
  // An earlier acknowledgement was lost or is still waiting for the disk.
  if (leader.matched > message.match) acknowledge(raft, leader);
}

export function onCommitNotice(raft: Raft, from: MemberId, commit: LogIndex): void {
  learnCommit(raft, followLeader(raft, from), commit);
}

/** The acknowledgement is sent once the entries and the term are durable. */
export function acknowledge(raft: Raft, leader: KnownLeader): void {
  sendAfterPersist(raft, leader.id, { kind: 'appendAccepted', term: raft.term, match: leader.matched });
}

function reject(raft: Raft, leader: KnownLeader, { previousIndex, previousTerm }: AppendEntries): void {
  const possible = raft.log.lastPossibleMatch({ index: previousIndex, term: previousTerm });
  const hintIndex = possible === null ? leader.matched : maxIndex(possible, leader.matched);
  const hintTerm = raft.log.termAt(hintIndex);
  assert(hintTerm !== null, 'rejection hint is outside the log', { hintIndex });
  send(raft, leader.id, { kind: 'appendRejected', term: raft.term, previousIndex, hintIndex, hintTerm });
}

/** Keeps matching entries, so that a delayed message never shortens the log (§5.3). */
function storeEntries(raft: Raft, leader: KnownLeader, entries: readonly Entry[]): void {
  const { log } = raft;
  const firstNew = log.firstDifference(entries);
  if (firstNew === null) return;
  if (firstNew.index <= log.last) {
    assert(firstNew.index > leader.matched, 'a leader replaced its own entry', { index: firstNew.index });
    assert(firstNew.index > raft.commit, 'a committed entry would be replaced', { index: firstNew.index });
    log.truncateFrom(firstNew.index);
  }
  for (const entry of entries) if (entry.index >= firstNew.index) log.append(entry);
}

function maxIndex(left: LogIndex, right: LogIndex): LogIndex {
  return left > right ? left : right;
}
